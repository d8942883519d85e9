package dev.lockstep.jdbc.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.lockstep.jdbc.LockstepDataSource;
import dev.lockstep.jdbc.link.ClientOptions;
import dev.lockstep.jdbc.link.ReadConsistency;
import dev.lockstep.jdbc.link.ReadTarget;
import dev.lockstep.jdbc.link.SslMode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ConnectionUrlTest {
  private static ConnectionSettings parse(String url) throws SQLException {
    return ConnectionUrl.parse(url, new Properties());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "jdbc:lockstep://db1/shop                         | [db1:7400]                     | shop",
        "jdbc:lockstep://db1:7401,db2,10.0.0.3:1/shop     | [db1:7401, db2:7400, 10.0.0.3:1] |"
            + " shop",
        "jdbc:lockstep://[::1]:7403,[fe80::1]/shop        | [[::1]:7403, [fe80::1]:7400]   | shop",
        "jdbc:lockstep://n1,n2,n3:7000/s                  | [n1:7400, n2:7400, n3:7000]    | s",
        "jdbc:lockstep:sqlite://db1/shop                  | [db1:7400]                     | shop",
        "JDBC:Lockstep://db1/shop                         | [db1:7400]                     | shop",
        "jdbc:lockstep://db1/sh%C3%B6p%3f?user=a          | [db1:7400]                     | shöp?",
      })
  void goodUrlsAreRead(String url, String nodes, String database) throws SQLException {
    ConnectionSettings settings = parse(url);
    assertThat(settings.nodes().toString()).isEqualTo(nodes);
    assertThat(settings.database()).isEqualTo(database);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "jdbc:lockstep:                       | '//' and the nodes are expected",
        "jdbc:lockstep:db1/shop               | '//' and the nodes are expected",
        "jdbc:lockstep://                     | '/' and the name of the database are expected",
        "jdbc:lockstep://db1                  | '/' and the name of the database are expected",
        "jdbc:lockstep://db1/                 | the name of the database is missing",
        "jdbc:lockstep://db1/?user=a          | the name of the database is missing",
        "jdbc:lockstep://db1/a/b              | the name of the database contains '/'",
        "jdbc:lockstep:///shop                | a node is expected between '//' and '/'",
        "jdbc:lockstep://db1,,db2/shop        | the list of nodes has an empty entry",
        "jdbc:lockstep://db1,/shop            | the list of nodes has an empty entry",
        "jdbc:lockstep://db1:/shop            | a port is a number from 1 to 65535, and that of"
            + " node 1 is",
        "jdbc:lockstep://db2,db1:0/shop       | a port is a number from 1 to 65535, and that of"
            + " node 2 is",
        "jdbc:lockstep://db1:65536/shop       | a port is a number",
        "jdbc:lockstep://db1:-1/shop          | a port is a number",
        "jdbc:lockstep://db1:x/shop           | a port is a number",
        "jdbc:lockstep://:7400/shop           | a host is missing before the port of node 1",
        "jdbc:lockstep://::1/shop             | write an IPv6 address in brackets, as [::1]",
        "jdbc:lockstep://[::1/shop            | ']' is missing after the address of node 1",
        "jdbc:lockstep://[::1]7400/shop       | ':' and a port are expected after ']'",
        "jdbc:lockstep://db1/sh%zzp           | two hexadecimal digits are expected after '%'",
        "jdbc:lockstep://db1/sh%4             | two hexadecimal digits are expected after '%'",
        "jdbc:lockstep://db1/sh%ff            | is not UTF-8",
        "jdbc:lockstep://db1/shop?user        | name=value is expected after '?'",
        "jdbc:lockstep://db1/shop?=a          | name=value is expected after '?'",
      })
  void badUrlsAreRefusedWithTheReason(String url, String message) {
    assertThatThrownBy(() -> parse(url))
        .hasMessageContaining(message)
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("08001"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "//admin:My-Secret@db1/shop",
        "//admin:My-Secret/1@db1/shop",
        "//admin:1/My-Secret@db1/shop",
        "//db1:My-Secret/shop",
        "//My-Secret:x:y/shop",
        "//db1/My-Secret/shop",
        "//db1/My-Secret%",
        "//db1/%ffMy-Secret",
        "//[::1]My-Secret/shop",
        "//[My-Secret/shop",
        "//db1/shop?password=50%off-My-Secret",
        "//db1/shop?password=%ffMy-Secret",
        "//db1/shop?password=a&My-Secret",
        "//db1/shop?password=a&My-Secret=b",
        "//db1/shop?password=a&My-Secret%=b",
        "//db1/shop?socketTimeout=My-Secret",
        "//db1/shop?readOnly=My-Secret",
        "//db1/shop?sslrootcert=My-Secret",
        "//db1/shop?sslmode=My-Secret",
        "//db1/shop?sslfactory=My-Secret",
        "//db1/shop?open_mode=My-Secret",
        "//db1/shop?foreign_keys=My-Secret",
        "//db1/shop?timeZone=My-Secret",
        "//db1/shop?options=-c%20TimeZone=My-Secret",
        "//db1/shop?dialect=My-Secret",
        "//db1/shop?realSchemas=My-Secret",
        "//db1/shop?dateTimePattern=My-Secret",
      })
  void noMessageHasAnythingOfTheUrlThatMayBeAPassword(String url) {
    Throwable refusal =
        catchThrowable(() ->
            ConnectionUrl.parse("jdbc:lockstep:" + url, null)
                .forDatabase(DatabaseTraits.SQLITE)
                .clientOptions(0)
                .toString());
    assertThat(refusal).isInstanceOf(SQLException.class);
    StringWriter logged = new StringWriter();
    refusal.printStackTrace(new PrintWriter(logged));
    // Ignore case, because a message might show the text in the case in which properties are
    // compared.
    assertThat(logged.toString()).doesNotContainIgnoringCase("My-Secret");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "failoverTimout=1         | there is no property 'failoverTimout'; was failoverTimeout"
            + " meant?",
        "username=a               | was user meant?",
        "readconsistency=local    | was readConsistency meant?",
        "readConsistency=eventual | one of linearizable, session, process, bounded, local is"
            + " expected",
        "targetServerType=leader  | one of primary, any, preferFollower is expected",
        "connectTimeout=0         | a time like 500ms, 10s, 2m, or a number of seconds is expected",
        "socketTimeout=-1         | a time like",
        "socketTimeout=soon       | property socketTimeout has a value that is not allowed",
        "socketTimeout=99999999m  | a time like",
        "defaultRowFetchSize=-1   | a number from 0 to 2147483647 is expected",
        "readOnly=maybe           | one of false, true is expected",
        "timeZone=Mars/Phobos     | UTC, system, or a name like Europe/Berlin is expected",
      })
  void badPropertiesAreRefusedWithTheReason(String property, String message) {
    assertThatThrownBy(() -> parse("jdbc:lockstep://db1/shop?sqlMode=sqlite&" + property))
        .hasMessageContaining(message)
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("22023"));
  }

  @ParameterizedTest
  @CsvSource({
    "ssl=true, VERIFY_FULL",
    "ssl=, VERIFY_FULL",
    "useSSL=true, VERIFY_FULL",
    "sslMode=VERIFY-CA, VERIFY_CA",
    "sslmode=require, REQUIRE",
    "user=ann, PREFER"
  })
  void tlsIsAskedForAsInOtherDrivers(String property, SslMode mode) throws SQLException {
    assertThat(parse("jdbc:lockstep://db1/shop?" + property).get(ConnectionProperty.SSL_MODE))
        .isEqualTo(mode);
  }

  @Test
  void propertiesAreReadFromUrlAndPropertiesAndTheLatterCount() throws SQLException {
    Properties properties = new Properties();
    properties.setProperty("user", "ann");
    properties.setProperty("socketTimeoutMillis", "1500");
    ConnectionSettings settings =
        ConnectionUrl.parse(
            "jdbc:lockstep://db1/shop?user=bob&password=a%26b+c&failoverTimeout=2m"
                + "&tcpKeepAlive=false&loadBalanceHosts=false&readConsistency=BOUNDED&maxStaleness=3&targetServerType=preferFollower",
            properties);
    ClientOptions options = settings.clientOptions(0);
    assertThat(options.user()).isEqualTo("ann");
    assertThat(settings.get(ConnectionProperty.PASSWORD)).isEqualTo("a&b+c");
    assertThat(options.failoverTimeoutMillis()).isEqualTo(120_000);
    assertThat(options.socketTimeoutMillis()).isEqualTo(1_500);
    assertThat(options.maxStalenessMillis()).isEqualTo(3_000);
    assertThat(options.consistency()).isEqualTo(ReadConsistency.BOUNDED);
    assertThat(options.readTarget()).isEqualTo(ReadTarget.PREFER_FOLLOWER);
    assertThat(options.connectTimeoutMillis()).isEqualTo(10_000);
    assertThat(options.keepAlive()).isFalse();
    assertThat(options.spread()).isFalse();
    assertThat(settings.url()).as("no password in it").isEqualTo("jdbc:lockstep://db1/shop");
  }

  @Test
  void theLoginTimeoutFromElsewhereCountsIfItIsShorter() throws SQLException {
    ConnectionSettings settings = parse("jdbc:lockstep://db1/shop?loginTimeout=5s");
    assertThat(settings.clientOptions(0).loginTimeoutMillis()).isEqualTo(5_000);
    assertThat(settings.clientOptions(1_000).loginTimeoutMillis()).isEqualTo(1_000);
    assertThat(settings.clientOptions(9_000).loginTimeoutMillis()).isEqualTo(5_000);
  }

  @Test
  void whatToolsPassToSqliteIsAccepted() throws SQLException {
    ConnectionSettings settings =
        parse("jdbc:lockstep://db1/shop?enable_load_extension=true&open_mode=1&busy_timeout=5");
    assertThat(settings.get(ConnectionProperty.READ_ONLY)).isTrue();
    assertThat(settings.warnings())
        .containsExactly(
            "the property 'enable_load_extension' is ignored",
            "the property 'busy_timeout' is ignored");
    assertThat(parse("jdbc:lockstep://db1/shop?open_mode=6").get(ConnectionProperty.READ_ONLY))
        .isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ssl=false",
        "sslmode=disable",
        "sslMode=allow",
        "useSSL=false",
        "sslmode=prefer",
        "foreign_keys=ON",
        "recursive_triggers=false",
        "encoding=UTF-8",
        "jdbc.get_generated_keys=true",
      })
  void whatIsSoHereAnywayIsAcceptedWithoutAWord(String property) throws SQLException {
    assertThat(parse("jdbc:lockstep://db1/shop?" + property).warnings()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "journal_mode=DELETE",
        "date_class=INTEGER",
        "limit_length=1000",
        "prepareThreshold=5",
        "reWriteBatchedInserts=true",
        "hostRecheckSeconds=10",
      })
  void whatHasNoMeaningHereIsAcceptedWithAWarning(String property) throws SQLException {
    assertThat(parse("jdbc:lockstep://db1/shop?sqlMode=sqlite&" + property).warnings()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "sslfactory=org.Trusting  | 0AL01 | use sslmode and sslrootcert",
        "sslmode=sometimes        | 22023 | one of disable, allow, prefer",
        "hexkey_mode=SQLCIPHER    | 0AL01 | do not encrypt their files",
        "foreign_keys=off         | 22023 | all clients share its settings",
        "case_sensitive_like=true | 22023 | all clients share its settings",
        "open_mode=readonly       | 22023 | a number is expected",
      })
  void whatWouldNotBeGivenIsRefused(String property, String state, String message) {
    assertThatThrownBy(() -> parse("jdbc:lockstep://db1/shop?" + property))
        .hasMessageContaining(message)
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(state));
  }

  @Test
  void theDriverIsFoundByItsUrlAndLeavesOthersAlone() throws SQLException {
    Driver driver = DriverManager.getDriver("jdbc:lockstep://db1/shop");
    assertThat(driver).isInstanceOf(dev.lockstep.jdbc.Driver.class);
    assertThat(driver.connect("jdbc:sqlite:a.db", new Properties())).isNull();
    assertThat(driver.acceptsURL("jdbc:lockstepx://db1/shop")).isFalse();
    assertThat(driver.acceptsURL(null)).isFalse();
  }

  @Test
  void allPropertiesAreDescribedAlsoForAnUnfinishedUrl() throws SQLException {
    Driver driver = new dev.lockstep.jdbc.Driver();
    for (String url : new String[] {"jdbc:lockstep://db1/shop?user=bob", "jdbc:lockstep://"}) {
      DriverPropertyInfo[] all = driver.getPropertyInfo(url, new Properties());
      assertThat(Arrays.stream(all).map(info -> info.name))
          .containsExactlyElementsOf(
              ConnectionProperty.ALL.stream().map(ConnectionProperty::name).toList());
      assertThat(all).allSatisfy(info -> assertThat(info.description).isNotBlank());
    }
    assertThat(driver.getPropertyInfo("jdbc:lockstep://db1/shop?user=bob", null)[0].value)
        .isEqualTo("bob");
  }

  @Test
  void defaultsAreAllowedValues() {
    assertThat(ConnectionProperty.ALL)
        .allSatisfy(property -> assertThat(property.parse(property.defaultText())).isNotNull());
  }

  @Test
  void aDataSourceMakesTheUrlOfItsParts() {
    LockstepDataSource source = new LockstepDataSource();
    source.setServerName("db1, db2:7401,[::1]");
    source.setPortNumber(7000);
    source.setDatabaseName("shop");
    assertThat(source.getUrl()).isEqualTo("jdbc:lockstep://db1:7000,db2:7401,[::1]:7000/shop");
  }
}
