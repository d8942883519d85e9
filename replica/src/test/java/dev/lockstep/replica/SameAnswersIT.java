package dev.lockstep.replica;

import static dev.lockstep.replica.Replicas.connect;
import static dev.lockstep.replica.Replicas.execute;
import static dev.lockstep.replica.Replicas.status;
import static dev.lockstep.replica.Replicas.url;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.connection.SqliteVersion;
import dev.lockstep.testkit.LocalCluster;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A query has the same rows, metadata and warnings with and without a replica. */
@Tag("slow")
final class SameAnswersIT {
  private record Query(String sql, List<Object> parameters) {
    static Query of(String sql, Object... parameters) {
      return new Query(sql, List.of(parameters));
    }
  }

  private static final List<Query> QUERIES =
      List.of(
          Query.of("SELECT * FROM product ORDER BY id"),
          Query.of("SELECT * FROM tag ORDER BY 1, 2"),
          Query.of("SELECT k, v, typeof(v), r FROM \"odd \"\"one\" ORDER BY k"),
          Query.of("/* by key */ select p.name AS n from main.PRODUCT p where id = ?;", 2),
          Query.of("SELECT * FROM product WHERE id = -1"),
          Query.of("SELECT id FROM product WHERE name = ?", "TEA"),
          Query.of("SELECT id FROM product WHERE price = ?", new BigDecimal("0.10")),
          Query.of("SELECT id FROM product WHERE price > ? ORDER BY id", "0.15"),
          Query.of("SELECT id FROM product WHERE since < ? ORDER BY id", LocalDate.of(2026, 2, 1)),
          Query.of("SELECT id FROM product WHERE active = ? ORDER BY id", true),
          Query.of("SELECT id FROM product WHERE name LIKE 't%' ORDER BY id"),
          Query.of(
              "SELECT json_array(id) ->> 0, CAST(name || ' ' AS CHAR(9)) FROM product ORDER BY"
                  + " since, id"),
          Query.of("SELECT sum(price), avg(price), max(since), count(*) FROM product"),
          Query.of(
              "SELECT price * 3, price / 3, upper(name), id > 1, exp(id) FROM product ORDER BY id"),
          Query.of(
              "SELECT id FROM product WHERE name REGEXP '^T' ORDER BY price DESC, id LIMIT ?", 2),
          Query.of("SELECT id FROM product ORDER BY id FETCH FIRST 2 ROWS ONLY"),
          Query.of(
              "SELECT name, count(label) FROM product LEFT JOIN tag ON product = id GROUP BY name"
                  + " ORDER BY 1"),
          Query.of(
              "WITH t AS (SELECT id, rank() OVER (ORDER BY price) r FROM product) SELECT * FROM t"
                  + " ORDER BY id"));

  private static final String ODD_VALUES =
      """
      (1, NULL, NULL), (2, '', 1), (3, x'', 0.1), (4, x'00ff', 1e300), (5, 1.0, 5e-324),
      (6, -9223372036854775808, 9007199254740993), (7, 'a' || char(0, 10, 34, 92, 128512), 2.5),
      (8, json('{"hex":"00"}'), 0), (9, 9e999, 1e15), (10, -0.0, -0.0), (11, '1', 1e19)\
      """;

  @TempDir Path directory;

  @Test
  void inSqlitesMode() throws Exception {
    compareInBothProcesses(false);
  }

  @Test
  void inTheStandardMode() throws Exception {
    compareInBothProcesses(true);
  }

  private void compareInBothProcesses(boolean isStandardMode) throws Exception {
    try (LocalCluster cluster =
            LocalCluster.start(directory, 1, config -> config.withStandardMode(isStandardMode));
        Connection node = connect(url(cluster))) {
      execute(
          node,
          """
          CREATE TABLE product (id INTEGER PRIMARY KEY AUTOINCREMENT,
            name VARCHAR(20) COLLATE NOCASE NOT NULL UNIQUE, price DECIMAL(10, 2) CHECK (price >= 0),
            twice INTEGER GENERATED ALWAYS AS (id * 2), since DATE, active BOOLEAN,
            changed TIMESTAMP DEFAULT CURRENT_TIMESTAMP, code UUID DEFAULT (gen_random_uuid()))\
          """,
          """
          CREATE TABLE tag (product INTEGER REFERENCES product ON UPDATE CASCADE ON DELETE CASCADE,
            label TEXT, PRIMARY KEY (label, product)) WITHOUT ROWID\
          """,
          "CREATE TABLE \"odd \"\"one\" (k INT PRIMARY KEY, v, r DOUBLE)",
          "CREATE INDEX active_names ON product (lower(name)) WHERE active",
          "CREATE FEED catalog ON ALL TABLES KEEP 1 HOUR");
      rewriteRows(node);

      main(url(cluster), directory.resolve("here").toString());

      if (isStandardMode) {
        assertDecimalIsNoInteger(node, url(url(cluster), directory.resolve("here")));
      }

      Path output = directory.resolve("output.txt");
      Process process =
          Replicas.startProcess(
              SameAnswersIT.class, output, url(cluster), directory.resolve("there").toString());
      try {
        int exitCode = process.waitFor();
        assertThat(exitCode).as(Files.readString(output)).isZero();
        assertThat(output).content().contains("compared on SQLite 3.53.4");
      } finally {
        process.destroyForcibly().waitFor();
      }
    }
  }

  /**
   * Compares the rows of a copy, of the feed, and of a reopened file. Takes a URL and a directory.
   */
  public static void main(String... arguments) throws SQLException {
    String replicaUrl = url(arguments[0], Path.of(arguments[1]));
    try (Connection node = connect(arguments[0])) {
      try (Connection replica = connect(replicaUrl)) {
        compare(node, replica);
        rewriteRows(node);
        compare(node, replica);
        assertThat(status(replica).copies()).isEqualTo(1);
      }
      try (Connection replica = connect(replicaUrl)) {
        compare(node, replica);
        assertThat(status(replica).copies()).isZero();
      }
    }
    System.out.println("compared on SQLite " + SqliteVersion.requireSafe());
  }

  private static void assertDecimalIsNoInteger(Connection node, String replicaUrl)
      throws SQLException {
    String halves = "SELECT coalesce(id, ?) / 2 FROM product ORDER BY id";
    try (Connection replica = connect(replicaUrl)) {
      Replicas.locally(replica, () -> answer(replica, Query.of(halves, 1), 0));

      Query decimal = Query.of(halves, new BigDecimal("1.5"));
      assertThat(answer(replica, decimal, 0))
          .isEqualTo(answer(node, decimal, 0))
          .anyMatch(value -> String.valueOf(value).startsWith("0.5"));
    }
  }

  private static void rewriteRows(Connection node) throws SQLException {
    execute(
        node,
        "DELETE FROM product",
        """
        INSERT INTO product (id, name, price, since, active) VALUES
          (1, 'Tea', 0.10, '2026-01-31', TRUE), (2, 'tästy', 0.20, '2026-03-01', FALSE),
          (3, 'Toast', 7, NULL, TRUE), (4, 'Gift', NULL, '2025-12-24', NULL)\
        """,
        "INSERT INTO tag VALUES (1, 'hot'), (3, 'hot'), (3, 'dry')",
        "UPDATE product SET id = 30, price = price + 1 WHERE id = 3",
        "REPLACE INTO product (id, name) VALUES (5, 'GIFT')",
        "REPLACE INTO \"odd \"\"one\" VALUES " + ODD_VALUES,
        "UPDATE \"odd \"\"one\" SET v = v WHERE k % 2 = 1");
  }

  private static void compare(Connection node, Connection replica) throws SQLException {
    for (Query query : QUERIES) {
      // Only nodes give the warnings that appear once, so receive those before comparing.
      answer(node, query, 0);
      for (int maxRows : new int[] {0, 1}) {
        List<Object> expected = answer(node, query, maxRows);
        assertThat(Replicas.locally(replica, () -> answer(replica, query, maxRows)))
            .as(query.sql())
            .isEqualTo(expected);
      }
    }
  }

  private static List<Object> answer(Connection connection, Query query, int maxRows)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(query.sql())) {
      statement.setMaxRows(maxRows);
      for (int i = 0; i < query.parameters().size(); i++) {
        statement.setObject(i + 1, query.parameters().get(i));
      }
      ResultSet row = statement.executeQuery();
      ResultSetMetaData columns = row.getMetaData();
      List<Object> answer = new ArrayList<>();
      answer.add(String.valueOf(statement.getWarnings()));
      for (int i = 1; i <= columns.getColumnCount(); i++) {
        answer.add(
            List.of(
                columns.getColumnLabel(i),
                columns.getColumnName(i),
                columns.getTableName(i),
                columns.getColumnTypeName(i),
                columns.getColumnType(i),
                columns.getPrecision(i),
                columns.getScale(i),
                columns.isNullable(i),
                columns.isAutoIncrement(i)));
      }
      while (row.next()) {
        for (int i = 1; i <= columns.getColumnCount(); i++) {
          answer.add(
              row.getObject(i) instanceof byte[] blob ? Replicas.text(blob) : row.getObject(i));
        }
      }
      return answer;
    }
  }
}
