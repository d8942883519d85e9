package dev.lockstep.replica;

import static dev.lockstep.replica.Replicas.connect;
import static dev.lockstep.replica.Replicas.execute;
import static dev.lockstep.replica.Replicas.localRows;
import static dev.lockstep.replica.Replicas.locally;
import static dev.lockstep.replica.Replicas.rows;
import static dev.lockstep.replica.Replicas.url;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.jdbc.spi.RemoteReason;
import dev.lockstep.testkit.LocalCluster;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica answers as a node does for PostgreSQL's types, also after they are altered. */
@Tag("slow")
final class PostgresTypesReplicaIT {
  private static final List<String> LOCAL =
      List.of(
          "SELECT * FROM t ORDER BY id",
          "SELECT d -> 'n', tags[1], encode(b, 'hex') FROM t WHERE d @> '{}' AND 'a b' = ANY"
              + " (tags)",
          "SELECT id FROM t WHERE c = 'ANN' AND m = 'ok'");

  /** Queries that need the definition of a type or routine. */
  private static final List<String> TYPED =
      List.of(
          "SELECT m FROM t ORDER BY m",
          "SELECT max(m) FROM t",
          "SELECT twice(id) FROM t ORDER BY id",
          "SELECT id FROM t WHERE m < 'ok' ORDER BY id",
          "SELECT id FROM t ORDER BY m::text::mood",
          "SELECT (m::text)::mood < 'ok', id::amount FROM t ORDER BY id",
          "SELECT x FROM t, unnest('{ok}'::mood[] || m::text::mood) x ORDER BY x",
          "SELECT x FROM t, unnest('{ok,wild}'::mood[]) x ORDER BY x",
          "SELECT enum_first(NULL::mood) FROM t");

  @Test
  void answersFollowTheTypes(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory.resolve("node"), 1);
        Connection node = connect(url(cluster))) {
      execute(
          node,
          "CREATE TYPE mood AS ENUM ('sad', 'wild', 'ok')",
          "CREATE DOMAIN amount AS NUMERIC(6,2) CHECK (VALUE::text ~ '^[0-9]')",
          "CREATE TABLE t (id SERIAL PRIMARY KEY, m mood, d JSONB, tags TEXT[], b BYTEA, c CITEXT,"
              + " a amount, n SERIAL)",
          "CREATE INDEX ON t (jsonb_typeof(d)) WHERE m < 'ok'",
          "INSERT INTO t VALUES (1, 'ok', '{\"n\":1.50}', '{a b}', '\\x00ff', 'Ann', 1.5, 1)",
          "CREATE FUNCTION twice(i bigint) RETURNS bigint RETURN 2 * i",
          "CREATE PROCEDURE bump() LANGUAGE sql AS 'UPDATE t SET a = a + 1'",
          "CREATE FUNCTION edit() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.n := OLD.n + 1;"
              + " RETURN NEW; END'",
          "CREATE TRIGGER edited BEFORE UPDATE OF a ON t FOR EACH ROW EXECUTE FUNCTION edit()",
          "CREATE FEED catalog ON t KEEP 1 HOUR");
      try (Connection replica = connect(url(url(cluster), directory.resolve("replica")))) {
        for (String change :
            List.of(
                "UPDATE t SET a = 2",
                "CALL bump()",
                "INSERT INTO t VALUES (2, 'sad', '1.50', '{NULL}', '', '007', 0, 2)",
                "ALTER TYPE mood ADD VALUE 'tired' BEFORE 'sad'",
                "INSERT INTO t (m, d) VALUES ('tired', 'null')",
                "ALTER TYPE mood RENAME VALUE 'sad' TO 'blue'")) {
          execute(replica, change);
          for (String query : LOCAL) {
            assertThat(localRows(replica, query)).as(change).isEqualTo(rows(node, query));
            assertThat(locally(replica, () -> types(replica, query))).isEqualTo(types(node, query));
          }
          for (String query : TYPED) {
            assertThat(rows(replica, query)).as(query).isEqualTo(rows(node, query));
          }
        }
        assertThat(rows(replica, TYPED.get(0))).containsExactly("tired", "blue", "ok");
      }
    }
  }

  @Test
  void queryThatNeedsTheTimeZoneGoesToANode(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory.resolve("node"), 1);
        Connection node = connect(url(cluster))) {
      execute(
          node,
          "CREATE TABLE t (id INT PRIMARY KEY, at TIMESTAMPTZ)",
          "INSERT INTO t VALUES (1, '2026-01-31 20:00')",
          "CREATE FEED catalog ON t KEEP 1 HOUR");
      try (Connection replica = connect(url(url(cluster), directory.resolve("replica")));
          PreparedStatement since = replica.prepareStatement("SELECT id FROM t WHERE at >= ?")) {
        execute(replica, "SET TIME ZONE 'Asia/Tokyo'");

        assertThat(localRows(replica, "SELECT id FROM t WHERE at = '2026-01-31 20:00Z'"))
            .containsExactly("1");
        assertThat(rows(replica, "SELECT at::date FROM t")).containsExactly("2026-02-01");
        assertThat(rows(replica, "SELECT id FROM t WHERE at >= '2026-02-01'")).containsExactly("1");
        since.setObject(1, LocalDate.of(2026, 2, 1));
        try (ResultSet rows = since.executeQuery()) {
          assertThat(rows.next()).isTrue();
        }
      }
    }
  }

  @Test
  void boundValuesKeepTheirTypes(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory.resolve("node"), 1);
        Connection node = connect(url(cluster))) {
      execute(
          node,
          "CREATE TABLE t (id INT PRIMARY KEY, day DATE)",
          "INSERT INTO t VALUES (1, '2026-02-01')",
          "CREATE FEED catalog ON t KEEP 1 HOUR");
      try (Connection replica = connect(url(url(cluster), directory.resolve("replica")));
          PreparedStatement query =
              replica.prepareStatement("SELECT to_jsonb(ARRAY[?, ?]) FROM t");
          PreparedStatement price = replica.prepareStatement("SELECT to_jsonb(?) FROM t");
          PreparedStatement day = replica.prepareStatement("SELECT day = ? FROM t")) {
        query.setLong(1, 10);
        query.setLong(2, 9);
        price.setBigDecimal(1, new BigDecimal("2.50"));
        day.setString(1, "2026-02-01 10:00");

        assertThat(locally(replica, () -> firstValue(query))).isEqualTo("[10, 9]");
        assertThat(locally(replica, () -> firstValue(price))).isEqualTo("2.50");
        assertThat(firstValue(day)).isEqualTo("t");
      }
    }
  }

  @Test
  void onlyTablesOfALaterVersionAreLeftToTheNodes(@TempDir Path directory) throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory.resolve("node"), 1);
        Connection node = connect(url(cluster))) {
      execute(
          node,
          "CREATE TABLE host (ip INET PRIMARY KEY)",
          "CREATE TABLE rule (nets CIDR[])",
          "CREATE TABLE ledger (id INT PRIMARY KEY, amount NUMERIC(38,2) UNIQUE)",
          "INSERT INTO ledger VALUES (1, 2), (2, -123456789012345678901234.56)",
          "CREATE TABLE plain (id INT PRIMARY KEY)",
          "CREATE TABLE later (id INT PRIMARY KEY, x LOCKSTEP_TEXT_TYPE_LATER)",
          "CREATE TABLE marked (id INT /*format 6: x*/ PRIMARY KEY)",
          "CREATE TABLE future (id INT /*format 9: x*/ PRIMARY KEY)",
          "CREATE TABLE indexed (ip TEXT PRIMARY KEY)",
          "CREATE INDEX ON indexed (masklen(ip::inet))",
          "INSERT INTO host VALUES ('10.0.0.10'), ('10.0.0.9')",
          "CREATE FEED catalog ON host, ledger, rule, plain, later, marked, future KEEP 1 HOUR");
      try (Connection replica = connect(url(url(cluster), directory.resolve("replica")))) {
        assertThat(localRows(replica, "SELECT ip FROM host WHERE ip << '10/8' ORDER BY ip"))
            .containsExactly("10.0.0.9", "10.0.0.10");
        assertThat(localRows(replica, "SELECT amount FROM ledger WHERE amount < 1"))
            .containsExactly("-123456789012345678901234.56");
        Replicas.remoteRows(replica, RemoteReason.UNSUPPORTED, "SELECT x FROM later");
        Replicas.remoteRows(replica, RemoteReason.UNSUPPORTED, "SELECT id FROM future");
        assertThat(localRows(replica, "SELECT id FROM marked")).isEmpty();
      }
    }
  }

  private static String firstValue(PreparedStatement query) throws SQLException {
    try (ResultSet rows = query.executeQuery()) {
      assertThat(rows.next()).isTrue();
      return rows.getString(1);
    }
  }

  private static List<String> types(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      List<String> types = new ArrayList<>();
      for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
        types.add(
            rows.getMetaData().getColumnTypeName(i) + " " + rows.getMetaData().getColumnType(i));
      }
      return types;
    }
  }
}
