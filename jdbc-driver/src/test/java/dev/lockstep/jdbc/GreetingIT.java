package dev.lockstep.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.jdbc.fake.FakeCluster;
import dev.lockstep.protocol.ClientMessage.Hello;
import dev.lockstep.protocol.FailureKind;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.ServerMessage.Welcome;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a new connection learns the kind and the settings of its database. */
final class GreetingIT {
  private FakeCluster cluster;

  @BeforeEach
  void start() {
    cluster = new FakeCluster(1);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private int greetingsOf(String properties) throws SQLException {
    int before = cluster.received(Hello.class).size();
    DriverManager.getConnection(cluster.url(properties)).close();
    return cluster.received(Hello.class).size() - before;
  }

  @Test
  void oneGreetingIsEnoughOnceTheDatabaseIsKnown() throws SQLException {
    assertThat(greetingsOf("?sqlMode=sqlite")).isOne();
    assertThat(greetingsOf("")).isOne();

    cluster.serveStandardMode(
        Map.of(Welcome.DEFAULT_ISOLATION, "read committed", Welcome.TIMESTAMPS, "local"));

    assertThat(greetingsOf("")).isEqualTo(2);
    assertThat(greetingsOf("")).isOne();
  }

  @Test
  void nodeOfProtocol6HasAnUpgradedDatabase() throws SQLException {
    cluster.speak(6);
    cluster.serveStandardMode(Map.of());

    try (Connection connection =
        DriverManager.getConnection(cluster.url("?options=-c%20TimeZone=UTC"))) {
      assertThat(connection.getTransactionIsolation())
          .isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
      assertThat(connection.getMetaData().getDatabaseProductName()).isEqualTo("PostgreSQL");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"primary", "any"})
  void databaseThatDoesNotServeIsAwaitedAndThenNamed(String target) {
    cluster.greetWith(0, new Failure(FailureKind.UNAVAILABLE, "57P03", "format 5: upgrade n3"));

    assertThatThrownBy(() -> greetingsOf("?loginTimeout=1s&targetServerType=" + target))
        .hasFieldOrPropertyWithValue("SQLState", "57P03")
        .hasMessageContaining("format 5: upgrade n3");
    assertThat(cluster.received(Hello.class)).hasSizeGreaterThan(1);
  }
}
