package dev.lockstep.testkit.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.support.PostgresServer;
import java.nio.file.Path;
import java.sql.Array;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.List;
import java.util.TimeZone;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.util.PGInterval;
import org.postgresql.util.PGobject;

/** Makes the calls that scripts cannot express on both drivers, with the JVM in Berlin. */
@Tag("slow")
@ExtendWith(InUtc.class)
final class PgjdbcValuesIT {
  private static final Calendar TOKYO = Calendar.getInstance(TimeZone.getTimeZone("Asia/Tokyo"));
  private static PostgresServer server;
  private static LocalCluster cluster;

  private interface Program {
    void run(Connection connection, Statement statement, List<Object> seen) throws SQLException;
  }

  @BeforeAll
  static void start(@TempDir Path postgres, @TempDir Path node) throws Exception {
    server = PostgresServer.start(postgres);
    cluster = LocalCluster.start(node, 1);
    Zone.BERLIN.enter();
  }

  @AfterAll
  static void stop() throws Exception {
    if (cluster != null) {
      cluster.close();
    }
    if (server != null) {
      server.close();
    }
  }

  private static void compare(Program program) throws SQLException {
    List<String> expected = run(server.jdbcUrl(), program);
    List<String> actual = run(cluster.jdbcUrl() + ScriptNode.PATIENCE, program);
    assertThat(
            IntStream.range(0, Math.min(expected.size(), actual.size()))
                .filter(i -> !actual.get(i).equals(expected.get(i)))
                .mapToObj(i -> i + ": " + actual.get(i) + " instead of " + expected.get(i)))
        .isEmpty();
    assertThat(actual).hasSameSizeAs(expected);
  }

  private static List<String> run(String url, Program program) throws SQLException {
    List<Object> seen = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      program.run(connection, statement, seen);
      List<String> shown = new ArrayList<>();
      for (Object value : seen) {
        shown.add(show(value instanceof Array array ? array.getArray() : value));
      }
      return shown;
    }
  }

  private static String show(Object value) {
    Object content =
        value instanceof Object[] elements
            ? Stream.of(elements).map(PgjdbcValuesIT::show).toList()
            : value instanceof java.util.Date date
                ? date.getTime()
                : value instanceof PGobject object
                    ? object.getType() + " " + object
                    : Values.text(value);
    return value == null ? "null" : value.getClass().getSimpleName() + " " + content;
  }

  private static void addRows(ResultSet rows, List<Object> seen) throws SQLException {
    ResultSetMetaData columns = rows.getMetaData();
    while (rows.next()) {
      for (int i = 1; i <= columns.getColumnCount(); i++) {
        seen.add(
            List.of(
                columns.getColumnName(i),
                columns.getColumnTypeName(i),
                columns.getColumnType(i),
                columns.getPrecision(i),
                columns.getScale(i),
                columns.isAutoIncrement(i)));
        seen.add(rows.getObject(i));
        seen.add(rows.getString(i));
        if (rows.getObject(i) instanceof Array array) {
          seen.add(array.getBaseTypeName() + " " + array.getBaseType());
        }
      }
    }
  }

  @Test
  void longDecimalColumnsHaveTheirDeclaredPrecision() throws SQLException {
    compare((connection, statement, seen) -> {
      statement.execute(
          "CREATE TABLE wallet (a NUMERIC(78,0), b NUMERIC(50,3), c NUMERIC(1000,2), d"
              + " NUMERIC(38,2), e NUMERIC)");
      statement.execute("INSERT INTO wallet VALUES (1, 2, 3, 4, 5)");
      addRows(statement.executeQuery("SELECT * FROM wallet"), seen);
    });
  }

  @Test
  void generatedKeysAreTheChangedRows() throws SQLException {
    compare((connection, statement, seen) -> {
      statement.execute(
          "CREATE TABLE ticket (id BIGSERIAL PRIMARY KEY, title VARCHAR(9) DEFAULT 'new', price"
              + " NUMERIC(6,2) DEFAULT 1)");
      for (String change :
          List.of(
              "INSERT INTO ticket DEFAULT VALUES;",
              "INSERT INTO ticket (title) VALUES ('returning') RETURNING id AS key",
              "WITH one AS (SELECT 1 AS n) UPDATE ticket SET price = 2 WHERE id IN (SELECT n"
                  + " FROM one)",
              "DELETE FROM ticket WHERE id = 2")) {
        seen.add(statement.execute(change, Statement.RETURN_GENERATED_KEYS));
        seen.add(statement.getUpdateCount());
        addRows(statement.getGeneratedKeys(), seen);
      }
      connection.setAutoCommit(false);
      try (PreparedStatement insert =
          connection.prepareStatement(
              "INSERT INTO ticket (title) VALUES (?)", new String[] {"id"})) {
        for (String title : List.of("a", "b")) {
          insert.setString(1, title);
          insert.addBatch();
        }
        seen.add(insert.executeBatch().length);
        addRows(insert.getGeneratedKeys(), seen);
        seen.add(insert.executeUpdate());
        addRows(insert.getGeneratedKeys(), seen);
      }
      addRows(
          statement.executeQuery("SELECT id, price AS cost FROM ticket WHERE id = 1 FOR UPDATE"),
          seen);
      connection.commit();
    });
  }

  @Test
  void calendarsPlaceWallTimesAndLeaveInstants() throws SQLException {
    compare((connection, statement, seen) -> {
      statement.execute(
          "CREATE TABLE alarm (day DATE, wall TIMESTAMP, due TIMESTAMPTZ, clock TIME)");
      statement.execute(
          "INSERT INTO alarm VALUES ('2026-10-25', '2026-10-25 02:30:00.12', '2026-07-31"
              + " 22:30:00.5+00', '10:00:00.25')");
      try (PreparedStatement insert =
          connection.prepareStatement("INSERT INTO alarm VALUES (?, ?, ?, '00:00')")) {
        for (int i = 1; i <= 3; i++) {
          insert.setTimestamp(i, Timestamp.from(Instant.parse("2026-01-15T20:00:00Z")), TOKYO);
        }
        insert.execute();
      }
      addRows(statement.executeQuery("SELECT * FROM alarm ORDER BY day"), seen);
      statement.execute("SET TIME ZONE 'America/St_Johns'");
      ResultSet row = statement.executeQuery("SELECT * FROM alarm ORDER BY day");
      while (row.next()) {
        for (Calendar calendar : new Calendar[] {null, TOKYO}) {
          for (int i = 1; i <= 3; i++) {
            seen.addAll(List.of(row.getTimestamp(i, calendar), row.getDate(i, calendar)));
          }
          seen.addAll(
              List.of(
                  row.getTime(2, calendar), row.getTime(3, calendar), row.getTime(4, calendar)));
        }
        seen.add(row.getString(3));
        seen.add(row.getObject(1, LocalDate.class));
        seen.add(row.getObject(2, LocalDateTime.class).toString());
        seen.add(row.getObject(2, OffsetDateTime.class).toString());
        seen.add(row.getObject(3, OffsetDateTime.class).toString());
      }
    });
  }

  @Test
  void objectsAndArraysGoBothWays() throws SQLException {
    compare((connection, statement, seen) -> {
      statement.execute("CREATE TYPE mood AS ENUM ('sad', 'ok')");
      statement.execute(
          "CREATE TABLE thing (doc JSONB, span INTERVAL, mood mood, key UUID, ids BIGINT[],"
              + " keys UUID[], names TEXT[], walls TIMESTAMP[], instants TIMESTAMPTZ[], raw"
              + " BYTEA, note JSON)");
      UUID key = new UUID(1, 2);
      PGobject doc = new PGobject();
      doc.setType("jsonb");
      doc.setValue("{\"a\":1}");
      try (PreparedStatement insert =
          connection.prepareStatement(
              "INSERT INTO thing VALUES (?, ?, ?, ?, ?, ?, ?, '{2026-01-31 10:00}',"
                  + " '{2026-01-31 10:00+00}', ?, ?)")) {
        insert.setObject(1, doc);
        insert.setObject(2, new PGInterval(1, 2, 3, 4, 5, 6.5));
        insert.setObject(3, "ok", Types.OTHER);
        insert.setObject(4, key, Types.OTHER);
        insert.setObject(5, new long[] {1, 2});
        insert.setArray(6, connection.createArrayOf("uuid", new UUID[] {key, null}));
        insert.setObject(7, connection.createArrayOf("varchar", new String[] {"a b"}), Types.ARRAY);
        insert.setBytes(8, new byte[] {0, -1});
        insert.setNull(9, Types.OTHER, "json");
        insert.execute();
      }
      addRows(statement.executeQuery("SELECT * FROM thing"), seen);
      ResultSet row = statement.executeQuery("SELECT doc, span FROM thing");
      row.next();
      seen.add(row.getObject(1, PGobject.class));
      seen.add(row.getObject(2, PGInterval.class));
    });
  }
}
