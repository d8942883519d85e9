package dev.lockstep.jdbc.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.jdbc.link.ReadTarget;
import dev.lockstep.protocol.Isolation;
import java.sql.SQLException;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PgjdbcPropertiesTest {
  /** Puts the dialect last, where it must still count. */
  private static ConnectionSettings with(String properties) throws SQLException {
    return ConnectionUrl.parse("jdbc:lockstep://h/db?" + properties + "&dialect=postgresql", null);
  }

  @Test
  void dialectChangesDefaultsOnly() throws SQLException {
    ConnectionSettings implied = with("");
    ConnectionSettings explicit = with("isolation=serializable&requireRollback=false");

    assertThat(implied.get(ConnectionProperty.SQL_MODE)).isTrue();
    assertThat(implied.get(ConnectionProperty.REQUIRE_ROLLBACK)).isTrue();
    assertThat(implied.get(ConnectionProperty.ISOLATION)).contains(Isolation.READ_COMMITTED);
    assertThat(explicit.get(ConnectionProperty.REQUIRE_ROLLBACK)).isFalse();
    assertThat(explicit.get(ConnectionProperty.ISOLATION)).contains(Isolation.SERIALIZABLE);
  }

  @Test
  void whatDbeaverSendsForTlsAndForReadingIsTaken() throws SQLException {
    String tls = "ssl=true&sslrootcert=ca.crt&sslpasswordcallback=a.Handler";
    ConnectionSettings settings = with(tls + "&readOnly=true&readOnlyMode=always");

    assertThat(settings.text(ConnectionProperty.SSL_MODE)).isEqualTo("verify-full");
    assertThat(settings.get(ConnectionProperty.READ_ONLY)).isTrue();
    assertThatThrownBy(() -> with(tls + "&sslkey=client.key")).hasMessageContaining("sslkey");
  }

  @Test
  void postgresql15HasTheDefaultsOfPostgresqlAndGreetsAsIt() throws SQLException {
    ConnectionSettings settings =
        ConnectionUrl.parse("jdbc:lockstep://h/db?dialect=postgresql15", null);

    assertThat(settings.get(ConnectionProperty.ISOLATION)).contains(Isolation.READ_COMMITTED);
    assertThat(settings.text(ConnectionProperty.DATABASE_PRODUCT_NAME)).isEqualTo("PostgreSQL");
    assertThat(settings.clientOptions(0).properties()).containsEntry("dialect", "postgresql");
  }

  @ParameterizedTest
  @CsvSource({
    "dialect=lockstep, false",
    "dialect=postgresql, false",
    "dialect=postgresql15, true",
    "dialect=postgresql15&autosave=always, false",
    "dialect=postgresql&autosave=never, true",
    "dialect=postgresql&autosave=CONSERVATIVE, true",
    "autosave=never, true"
  })
  void autosaveDecidesWhetherAFailedStatementAborts(String properties, boolean aborts)
      throws SQLException {
    ConnectionSettings settings = ConnectionUrl.parse("jdbc:lockstep://h/db?" + properties, null);

    assertThat(settings.get(ConnectionProperty.AUTOSAVE)).isEqualTo(aborts);
  }

  @ParameterizedTest
  @CsvSource({
    "dialect=lockstep, true",
    "dialect=postgresql, true",
    "dialect=postgresql15, false",
    "dialect=postgresql15&certifyQueries=true, true",
    "certifyQueries=false, false"
  })
  void onlyTheNewDialectLeavesQueriesUncertified(String properties, boolean certifies)
      throws SQLException {
    ConnectionSettings settings = ConnectionUrl.parse("jdbc:lockstep://h/db?" + properties, null);

    assertThat(settings.clientOptions(0).transaction().certifiesQueries()).isEqualTo(certifies);
  }

  @ParameterizedTest
  @CsvSource({
    "dialect=lockstep, 600000",
    "dialect=postgresql, 600000",
    "dialect=postgresql15, 0",
    "dialect=postgresql15&transactionTimeout=1m, 60000",
    "transactionTimeout=0, 0"
  })
  void onlyTheNewestDialectLeavesTheDurationOfTransactionsOpen(String properties, int millisMax)
      throws SQLException {
    ConnectionSettings settings = ConnectionUrl.parse("jdbc:lockstep://h/db?" + properties, null);

    assertThat(settings.get(ConnectionProperty.TRANSACTION_TIMEOUT)).isEqualTo(millisMax);
  }

  @Test
  void urlMayNameTheDialectButNeverBelongsToPgjdbc() throws SQLException {
    String url = "jdbc:lockstep:postgresql://a,[::1]:7/db";
    Properties without = new Properties();
    without.setProperty("dialect", "lockstep");

    assertThat(ConnectionUrl.parse(url, null).isPostgresql()).isTrue();
    assertThat(ConnectionUrl.parse(url, without).isPostgresql()).isFalse();
    assertThat(ConnectionUrl.forPgjdbc(ConnectionUrl.parse(url, null).nodes(), "db"))
        .isEqualTo("jdbc:postgresql://a:7400,[::1]:7/db");
    assertThat(ConnectionUrl.isAccepted("jdbc:postgresql://a/db?dialect=postgresql")).isFalse();
  }

  @Test
  void propertiesOfPgjdbcAreMapped() throws SQLException {
    ConnectionSettings settings =
        with(
            "stringtype=unspecified&targetServerType=preferSecondary"
                + "&options=-c+search_path=app+-c%20app.user=o'neil\\%20jr%20--lock-timeout=5s");

    assertThat(settings.warnings()).isEmpty();
    assertThat(settings.get(ConnectionProperty.TARGET_SERVER_TYPE))
        .isEqualTo(ReadTarget.PREFER_FOLLOWER);
    assertThat(settings.searchPath()).isEqualTo("app");
    assertThat(settings.openingStatements())
        .containsExactly("SET app.user = 'o''neil jr'", "SET lock_timeout = '5s'");
  }

  @Test
  void unknownPropertiesWarnWithoutShowingAPassword() throws SQLException {
    assertThat(with("serverTimezone=UTC&gssEncMode=disable&password=a&rest=b").warnings())
        .containsExactly(
            "the property 'serverTimezone' is unknown, and is ignored",
            "the property 'gssEncMode' is unknown, and is ignored",
            "a property after the password is unknown, and is ignored");
  }

  @ParameterizedTest
  @CsvSource({
    "gssEncMode=require, concerns security",
    "channelBinding=require, concerns security",
    "authenticationPluginClassName=a.B, concerns security",
    "socketFactory=a.B, concerns security",
    "sslcert=client.crt, use sslmode",
    "isolaton=serializable, was isolation meant",
    "options=fast, -c name=value"
  })
  void whatCouldMisleadIsRefused(String property, String message) {
    assertThatExceptionOfType(SQLException.class)
        .isThrownBy(() -> with(property))
        .withMessageContaining(message);
  }
}
