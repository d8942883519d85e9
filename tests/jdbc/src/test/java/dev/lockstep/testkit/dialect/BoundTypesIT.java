package dev.lockstep.testkit.dialect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.testkit.LocalCluster;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The types of bound values, where the script {@code bound-types.sql} cannot show them. */
@Tag("slow")
final class BoundTypesIT {
  private static final String OPTIONS = "?connectTimeout=5m&loginTimeout=5m&failoverTimeout=5m";

  @TempDir static Path directory;
  private static LocalCluster cluster;
  private static Connection connection;

  @BeforeAll
  static void start() throws Exception {
    cluster = LocalCluster.start(directory, 3);
    connection = connect();
    run("CREATE TABLE item (id int PRIMARY KEY, paid boolean, name text, due date)");
    run("CREATE INDEX by_due ON item (due)");
    run("INSERT INTO item VALUES (1, true, 'pen', '2026-02-10')");
  }

  @AfterAll
  static void stop() throws Exception {
    for (AutoCloseable each : new AutoCloseable[] {connection, cluster}) {
      if (each != null) {
        each.close();
      }
    }
  }

  @Test
  void looselyTypedValuesAdaptToTheirPlaces() throws SQLException {
    // The second round finds the refused translations in the cache.
    for (int round = 0; round < 2; round++) {
      assertThat(run("SELECT id FROM item WHERE coalesce(?, paid)", 1L)).containsExactly("1");
      assertThat(run("SELECT due + ? FROM item", "2")).containsExactly("2026-02-12");
      assertThat(run("SELECT coalesce(name, ?) FROM item", new UUID(1, 2))).containsExactly("pen");
      assertThat(run("SELECT ? UNION ALL SELECT ?", 5, "none")).containsExactly("5", "none");
      assertThat(run("SELECT ? || ''", new BigDecimal("0.1234567890123456789")))
          .containsExactly("0.1234567890123456789");
    }
  }

  @Test
  void anErrorHasItsPlaceInTheTextAsItIsWritten() {
    assertThatThrownBy(() -> run("SELECT ? + 1, missing FROM item", 1))
        .hasMessageContaining("missing")
        .hasMessageNotContaining("CAST");
  }

  @Test
  void aConditionWithATypedValueSearchesItsIndex() throws SQLException {
    List<String> plan =
        run("EXPLAIN SELECT id FROM item WHERE due = ? - 30", LocalDate.of(2026, 3, 12));

    assertThat(String.join("\n", plan)).contains("by_due");
  }

  @Test
  void eachEntryOfABatchKeepsItsOwnTypes() throws SQLException {
    run("CREATE TABLE shift (id int PRIMARY KEY, ends timestamp, half text)");
    try (PreparedStatement insert =
        connection.prepareStatement(
            "INSERT INTO shift VALUES (?, ? + interval '8 hours', ? / 2 || '')")) {
      addEntry(insert, 1, LocalDateTime.parse("2026-10-24T22:00"), 5);
      addEntry(insert, 2, null, 7);
      addEntry(insert, 3, OffsetDateTime.parse("2026-10-24T22:00+02:00"), 5.0);
      assertThat(insert.executeBatch()).containsExactly(1, 1, 1);

      addEntry(insert, 4, null, 1);
      addEntry(insert, 1, null, 1.0);
      assertThatThrownBy(insert::executeBatch)
          .isInstanceOf(BatchUpdateException.class)
          .hasMessageContaining("its entry 2");
    }

    assertThat(run("SELECT concat(ends, ' ', half) FROM shift ORDER BY id"))
        .containsExactly("2026-10-25 06:00:00 2", " 3", "2026-10-25 05:00:00 2.5");
  }

  @Test
  void aRefusalEndsWithTheSchemaThatCausedIt() throws SQLException {
    String query = "SELECT to_jsonb(ARRAY[?]) FROM flag WHERE coalesce(?, state) = state";
    run("CREATE TABLE flag (state boolean)");
    run("INSERT INTO flag VALUES (true)");
    assertThat(run(query, 10L, 1L)).hasSize(1);

    try (Connection own = connect()) {
      own.setAutoCommit(false);
      run(own, "ALTER TABLE flag ALTER state TYPE bigint USING 1");

      assertThat(run(own, query, 10L, 1L)).containsExactly("[10]");
      own.commit();
    }
    assertThat(run(query, 10L, 1L)).containsExactly("[10]");
  }

  @Test
  void aNewLeaderTranslatesTheStepsForTheSameTypes() throws Exception {
    run("CREATE TABLE top (n text)");
    try (Connection own = connect()) {
      own.setAutoCommit(false);
      run(own, "INSERT INTO top SELECT max(n) FROM unnest(ARRAY[?, ?]) AS n", 10L, 9L);
      String leader = cluster.awaitLeader(Duration.ofMinutes(5));

      cluster.kill(leader);
      own.commit();
      cluster.start(leader);
    }

    assertThat(run("SELECT n FROM top")).containsExactly("10");
  }

  private static Connection connect() throws SQLException {
    Connection opened = DriverManager.getConnection(cluster.jdbcUrl() + OPTIONS);
    run(opened, "SET TIME ZONE 'Europe/Berlin'");
    return opened;
  }

  private static void addEntry(PreparedStatement statement, Object... values) throws SQLException {
    bind(statement, values);
    statement.addBatch();
  }

  private static void bind(PreparedStatement statement, Object... values) throws SQLException {
    for (int i = 0; i < values.length; i++) {
      statement.setObject(i + 1, values[i]);
    }
  }

  private static List<String> run(String sql, Object... values) throws SQLException {
    return run(connection, sql, values);
  }

  /** Returns the first column of the rows, if there are any. */
  private static List<String> run(Connection on, String sql, Object... values) throws SQLException {
    List<String> column = new ArrayList<>();
    try (PreparedStatement statement = on.prepareStatement(sql)) {
      bind(statement, values);
      if (statement.execute()) {
        ResultSet rows = statement.getResultSet();
        while (rows.next()) {
          column.add(rows.getString(1));
        }
      }
    }
    return column;
  }
}
