package dev.lockstep.server.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.BoundInstant;
import dev.lockstep.protocol.ClientMessage.Hello;
import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.ServerMessage.Welcome;
import dev.lockstep.protocol.SqlModes;
import dev.lockstep.protocol.ZoneOffsets;
import dev.lockstep.server.ProtocolClient;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.TestNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The kind of the database decides the SQL, whichever driver and URL a greeting comes from. */
final class GreetingsIT {
  private static final String BERLIN = "Europe/Berlin";

  private static final Map<String, String> ZONED =
      Map.of(
          "setting.timezone",
          BERLIN,
          ZoneOffsets.PROPERTY,
          ZoneOffsets.ofAllYears(ZoneId.of(BERLIN)).toText());

  private static final Hello CURRENT = hello(7, ZONED, Map.of());

  // What the driver of 0.5.0 sends without a dialect, with postgresql, and with postgresql15.
  private static final Hello PLAIN = hello(6, Map.of(), Map.of());
  private static final Hello DIALECT = hello(6, ZONED, Map.of("dialect", "postgresql"));
  private static final Hello DIALECT_15 =
      hello(
          6,
          ZONED,
          Map.of(
              "dialect", "postgresql",
              "setting.lockstep.real_schemas", "on",
              "setting.lockstep.numeric_oids", "on",
              "setting.lockstep.literal_floats", "on",
              "setting.lockstep.long_quotients", "on"));

  private static LockstepNode node;

  private static Hello hello(int version, Map<String, String> zone, Map<String, String> dialect) {
    Map<String, String> properties = new HashMap<>(zone);
    properties.putAll(dialect);
    properties.put(SqlModes.SUPPORTS_STANDARD, "true");
    return new Hello(6, version, TestNodes.DATABASE, "", properties);
  }

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    node = LockstepNode.start(TestNodes.single(data));
    TestNodes.awaitLead(node);
    try (ProtocolClient client = ProtocolClient.connect(node.clientPort(), TestNodes.DATABASE)) {
      client.openSession();
      assertThat(
              client.execute(
                  "CREATE TABLE sale (id int PRIMARY KEY, at timestamp, sold timestamptz, due date,"
                      + " price numeric(10,2), weight real)"))
          .isInstanceOf(Executed.class);
    }
  }

  @AfterAll
  static void stop() {
    node.stop();
  }

  private static ProtocolClient connect(LockstepNode to, Hello hello) throws IOException {
    ProtocolClient client = new ProtocolClient(to.clientPort());
    assertThat(client.ask(hello)).isInstanceOf(Welcome.class);
    client.openSession();
    return client;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT Id, count(*), price / 3, due + 7 FROM sale GROUP BY id",
        "SELECT sold::date, sold::text, now()::timestamp FROM sale",
        "SELECT oid, 'sale'::regclass FROM pg_class",
        "SELECT * FROM sale JOIN sale AS other USING (due)",
        "UPDATE sale SET weight = 1.1 WHERE weight = 0.1",
        "CREATE TABLE Lone (Id serial, At timestamp DEFAULT now())"
      })
  void everyGreetingGetsOneTranslation(String sql) throws Exception {
    List<List<List<Object>>> explanations = new ArrayList<>();
    for (Hello hello : List.of(CURRENT, PLAIN, DIALECT, DIALECT_15)) {
      try (ProtocolClient client = connect(node, hello)) {
        explanations.add(client.query("EXPLAIN LOCKSTEP " + sql));
      }
    }

    assertThat(explanations).containsOnly(explanations.getFirst());
    assertThat(explanations.getFirst()).isNotEmpty();
  }

  /** A client without a zone takes a TIMESTAMP for a time in UTC when it reads it back. */
  @Test
  void boundTimestampIsStoredAsItsClientReadsIt() throws Exception {
    BoundInstant instant =
        new BoundInstant("2024-06-01 22:30:00", LocalDateTime.of(2024, 6, 2, 0, 30), true);
    String insert = "INSERT INTO sale (id, at, sold, due) VALUES (?, ?, ?, ?)";
    try (ProtocolClient plain = connect(node, PLAIN);
        ProtocolClient zoned = connect(node, CURRENT)) {
      plain.execute(insert, 1L, instant, instant, instant);
      zoned.execute(insert, 2L, instant, instant, instant);

      assertThat(plain.query("SELECT at, sold, due, sold::date FROM sale ORDER BY id"))
          .containsExactly(
              List.of("2024-06-01 22:30:00", "2024-06-01 22:30:00", "2024-06-02", "2024-06-01"),
              List.of("2024-06-02 00:30:00", "2024-06-01 22:30:00", "2024-06-02", "2024-06-01"));
      assertThat(plain.query("SELECT id FROM sale WHERE at = ?", instant))
          .containsExactly(List.of(1L));
      assertThat(zoned.query("SELECT DISTINCT sold::date FROM sale"))
          .containsExactly(List.of("2024-06-02"));
    }
  }

  @Test
  void dumpThatTakesOidsForNamesIsStopped() throws Exception {
    String sql = "SELECT objid, refobjid, refobjsubid FROM pg_depend WHERE deptype IN ('a', 'i')";
    try (ProtocolClient dump = connect(node, DIALECT);
        ProtocolClient current = connect(node, CURRENT)) {
      Failure failure = (Failure) dump.execute(sql);

      assertThat(failure.sqlState()).isEqualTo("0AL01");
      assertThat(failure.message()).contains("use 'lockstep dump' of the nodes' release");
      assertThat(current.execute(sql)).isInstanceOf(Executed.class);
    }
  }

  @Test
  void theSqlFollowsASwitchOfTheKind(@TempDir Path data) throws Exception {
    String sql = "SELECT date('2026-01-01') + 7";
    try (LockstepNode sqlite = LockstepNode.start(TestNodes.single(data).withStandardMode(false))) {
      TestNodes.awaitLead(sqlite);
      try (ProtocolClient tool = connect(sqlite, ProtocolClient.helloOf(TestNodes.DATABASE));
          ProtocolClient driver = connect(sqlite, DIALECT_15)) {
        assertThat(tool.query(sql)).containsExactly(List.of(2033L));
        assertThat(driver.query(sql)).containsExactly(List.of(2033L));

        tool.execute("ALTER DATABASE SET sql_mode = standard");

        assertThat(tool.query(sql)).containsExactly(List.of("2026-01-08"));
        assertThat(((Failure) driver.execute(sql)).message()).contains("connect again");
      }
    }
  }
}
