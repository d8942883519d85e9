package dev.lockstep.jdbc.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.jdbc.link.ReadTarget;
import dev.lockstep.protocol.Isolation;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PgjdbcPropertiesTest {
  private static final DatabaseTraits UPGRADED = new DatabaseTraits(true, Isolation.SERIALIZABLE);

  private static ConnectionSettings with(String properties) throws SQLException {
    return ConnectionUrl.parse("jdbc:lockstep://h/db?" + properties, null);
  }

  private static ConnectionSettings with(String properties, String database) throws SQLException {
    return with(properties)
        .forDatabase(
            switch (database) {
              case "new" -> DatabaseTraits.POSTGRESQL;
              case "upgraded" -> UPGRADED;
              default -> DatabaseTraits.SQLITE;
            });
  }

  @ParameterizedTest
  @CsvSource({
    "new, '', readCommitted",
    "upgraded, '', serializable",
    "sqlite, '', alwaysSerializable",
    "new, isolation=serializable, serializable",
    "upgraded, isolation=readCommitted, readCommitted",
    "upgraded, sqlMode=standard, serializable",
    "upgraded, dialect=lockstep, serializable",
    "upgraded, dialect=postgresql, readCommitted",
    "upgraded, dialect=postgresql15, readCommitted",
    "upgraded, isolation=serializable&dialect=postgresql15, serializable"
  })
  void databaseGivesTheLevelUnlessTheUrlDoes(String database, String properties, String level)
      throws SQLException {
    assertThat(with(properties, database).text(ConnectionProperty.ISOLATION)).isEqualTo(level);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "realSchemas",
        "numericOids",
        "literalFloats",
        "longQuotients",
        "pgConnection",
        "requireRollback"
      })
  void retiredFlagMayBeTrueButNotFalse(String flag) throws SQLException {
    with(flag + "=true").checkKind();
    with(flag + "=false", "sqlite").checkKind();

    assertThat(with(flag + "=true").warnings()).isEmpty();
    assertThatThrownBy(with(flag + "=false")::checkKind)
        .hasMessageContainingAll("remove " + flag + "=false", "UPGRADING");
    assertThatThrownBy(() -> with(flag + "=perhaps")).hasMessageContaining("not allowed");
  }

  @Test
  void onlySqlitesKindGoesOnAfterAConflict() throws SQLException {
    assertThat(with("").clientOptions(0).requireRollback()).isTrue();
    assertThat(with("", "sqlite").clientOptions(0).requireRollback()).isFalse();
    assertThat(with("requireRollback=true", "sqlite").clientOptions(0).requireRollback()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "timeZone=Europe/Berlin",
        "dateTimeFormat=epochMillis",
        "dateTimePattern=yyyy",
        "localtime=UTC",
        "typeNames=full"
      })
  void propertyThatOnlySqlitesKindHonorsIsRefusedInPostgresqls(String property)
      throws SQLException {
    with(property, "sqlite").checkKind();

    assertThatExceptionOfType(SQLException.class)
        .isThrownBy(with(property)::checkKind)
        .satisfies(e -> assertThat(e.getSQLState()).isEqualTo("55000"));
  }

  @Test
  void optionsGiveTheFirstZone() throws SQLException {
    ConnectionSettings settings = with("options=-c%20timezone=asia/tokyo");

    assertThat(settings.firstZone()).isEqualTo(ZoneId.of("Asia/Tokyo"));
    assertThat(settings.clientOptions(0).properties())
        .containsEntry("setting.timezone", "Asia/Tokyo");
    assertThat(with("options=-c%20TimeZone=UTC", "sqlite").warnings()).isEmpty();
    assertThatThrownBy(() -> settings.forDatabase(DatabaseTraits.SQLITE))
        .hasMessageContaining("the property timeZone");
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
  void plainUrlAsksANodeOfProtocol6ForPostgresql() throws SQLException {
    ConnectionSettings settings = with("");

    assertThat(settings.get(ConnectionProperty.ISOLATION)).contains(Isolation.READ_COMMITTED);
    assertThat(settings.text(ConnectionProperty.DATABASE_PRODUCT_NAME)).isEqualTo("PostgreSQL");
    assertThat(settings.clientOptions(0).properties())
        .containsEntry("dialect", "postgresql")
        .containsEntry("setting.lockstep.real_schemas", "on")
        .containsEntry("setting.lockstep.numeric_oids", "on")
        .containsEntry("setting.lockstep.literal_floats", "on")
        .containsEntry("setting.lockstep.long_quotients", "on");
    assertThat(with("", "sqlite").clientOptions(0).properties()).doesNotContainKey("dialect");
  }

  @ParameterizedTest
  @CsvSource({
    "sqlite, '', false",
    "new, '', true",
    "upgraded, '', true",
    "new, dialect=lockstep, true",
    "new, dialect=postgresql, true",
    "new, autosave=always, false",
    "new, autosave=CONSERVATIVE, true",
    "sqlite, autosave=never, true"
  })
  void autosaveDecidesWhetherAFailedStatementAborts(
      String database, String properties, boolean aborts) throws SQLException {
    ConnectionSettings settings = with(properties, database);

    assertThat(settings.get(ConnectionProperty.AUTOSAVE)).isEqualTo(aborts);
  }

  @ParameterizedTest
  @CsvSource({
    "sqlite, '', true",
    "new, '', false",
    "upgraded, isolation=readCommitted, true",
    "upgraded, dialect=postgresql15, false",
    "new, dialect=postgresql, true",
    "new, certifyQueries=false&dialect=postgresql, false",
    "new, certifyQueries=true, true",
    "sqlite, certifyQueries=false, false"
  })
  void queriesStayCertifiedForProgramsThatRelyOnIt(
      String database, String properties, boolean certifies) throws SQLException {
    ConnectionSettings settings = with(properties, database);

    assertThat(settings.clientOptions(0).transaction().certifiesQueries()).isEqualTo(certifies);
  }

  @ParameterizedTest
  @CsvSource({
    "sqlite, '', 600000",
    "new, '', 0",
    "new, transactionTimeout=1m, 60000",
    "sqlite, transactionTimeout=0, 0"
  })
  void onlySqlitesKindLimitsTheDurationOfTransactions(
      String database, String properties, int millisMax) throws SQLException {
    ConnectionSettings settings = with(properties, database);

    assertThat(settings.get(ConnectionProperty.TRANSACTION_TIMEOUT)).isEqualTo(millisMax);
  }

  @Test
  void urlMayNameTheDialectButNeverBelongsToPgjdbc() throws SQLException {
    String url = "jdbc:lockstep:postgresql://a,[::1]:7/db";
    Properties without = new Properties();
    without.setProperty("dialect", "lockstep");

    assertThat(ConnectionUrl.parse(url, null).namesDialect()).isTrue();
    assertThat(ConnectionUrl.parse(url, without).namesDialect()).isFalse();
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
    "options=fast, -c name=value",
    "options=-c%20TimeZone=Mars, invalid value",
    "dialect=oracle, not allowed",
    "dialect=postgresql15&sqlMode=sqlite, contradicts"
  })
  void whatCouldMisleadIsRefused(String property, String message) {
    assertThatExceptionOfType(SQLException.class)
        .isThrownBy(() -> with(property))
        .withMessageContaining(message);
  }
}
