package dev.lockstep.testkit.mode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.transform.dom.DOMSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/** EXPLAIN shows a plan in the user's names, and recommends only indexes that help. */
@Tag("slow")
final class ExplainPlanIT {
  private static final String HINT = "Hint: This index would serve the statement: ";

  private static LocalCluster cluster;
  private static TypedSession sql;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.start(directory, 1);
    cluster.awaitLeader(Duration.ofMinutes(5));
    sql = TypedSession.open(cluster.jdbcUrl());
    sql.run(
        """
        ALTER DATABASE SET auto_analyze = off;
        CREATE TABLE customer (id BIGSERIAL PRIMARY KEY, email TEXT UNIQUE, name TEXT);
        CREATE TABLE orders (id BIGSERIAL PRIMARY KEY, customer_id BIGINT, status TEXT, due DATE);
        CREATE TABLE country (code TEXT, name TEXT);
        INSERT INTO customer (email) SELECT 'c' || n FROM generate_series(1, 1000) AS n;
        INSERT INTO orders (customer_id, status, due)
          SELECT n % 100 + 1, 'open', DATE '2026-01-01' + n % 10 FROM generate_series(1, 1000) AS n
        """);
  }

  @AfterAll
  static void stop() throws SQLException {
    try {
      sql.close();
    } finally {
      cluster.close();
    }
  }

  @Test
  void analyzeRunsTheQueryWithItsParameters() throws SQLException {
    List<String> lines =
        sql.run(
            "EXPLAIN ANALYZE SELECT c.email FROM orders o JOIN customer c ON c.id = o.customer_id"
                + " WHERE o.due = ?",
            LocalDate.of(2026, 1, 2));

    assertThat(lines.stream().map(line -> line.replaceAll("\\d+\\.\\d{3} ms", "N ms")))
        .containsExactly(
            "Seq Scan on orders o",
            "  Filter: o.due = ?",
            "Index Scan using customer_pkey on customer c",
            "  Index Cond: id = ?",
            "Rows: 100",
            "Execution Time: N ms",
            HINT + "CREATE INDEX ON orders (due)");
  }

  @Test
  void recommendedIndexesRemoveTheirHints() throws SQLException {
    for (String statement :
        List.of(
            "SELECT * FROM customer c WHERE lower(c.email) = 'c1'",
            "SELECT * FROM orders WHERE status = 'open' ORDER BY due DESC LIMIT 3",
            "SELECT (SELECT count(*) FROM orders WHERE customer_id = c.id) FROM customer c",
            "UPDATE orders AS o SET status = 'late' WHERE o.due < '2026-01-02'")) {
      List<String> hints =
          sql.run("EXPLAIN " + statement).stream().filter(line -> line.startsWith(HINT)).toList();
      assertThat(hints).as(statement).hasSize(1);

      sql.run(hints.get(0).substring(HINT.length()).replace("INDEX", "INDEX tried"));
      try {
        assertThat(sql.run("EXPLAIN " + statement))
            .anyMatch(line -> line.contains("Scan using tried on"))
            .noneMatch(line -> line.startsWith("Hint") || line.contains("Sort for ORDER"));
      } finally {
        sql.run("DROP INDEX tried");
      }
    }
  }

  @Test
  void unusableIndexIsNamed() throws SQLException {
    assertThat(sql.run("EXPLAIN SELECT * FROM customer WHERE email LIKE '%1'"))
        .containsExactly(
            "Seq Scan on customer",
            "  Filter: email LIKE '%1'",
            "Hint: The index customer_email_key is not used for email LIKE '%1'");
  }

  @Test
  void noHintRepeatsAnIndexOrBlamesASubquery() throws SQLException {
    for (String clauses :
        List.of(
            "WHERE c.name LIKE '%1' ORDER BY c.email LIMIT 5",
            "WHERE NOT EXISTS (SELECT 1 FROM country WHERE code = c.email)")) {
      assertThat(sql.run("EXPLAIN SELECT * FROM customer c " + clauses))
          .noneMatch(line -> line.startsWith("Hint"));
    }
  }

  @Test
  void searchShowsItsBoundsAndTheConditionsThatRemain() throws SQLException {
    assertThat(sql.run("EXPLAIN SELECT * FROM orders WHERE id BETWEEN 1 AND 5 AND status = 'a'"))
        .containsExactly(
            "Index Scan using orders_pkey on orders",
            "  Index Cond: id >= ? AND id <= ?",
            "  Filter: status = 'a'");
  }

  @Test
  void stepsNameNothingThatTheStatementDoesNotUse() throws SQLException {
    assertThat(sql.run("EXPLAIN SELECT max(due) FROM orders"))
        .containsExactly("Scan for min or max on orders");
    assertThat(sql.run("EXPLAIN SELECT jsonb_agg(code ORDER BY name) FROM country"))
        .contains("Sort for ORDER BY in an aggregate");
    assertThat(sql.run("EXPLAIN SELECT * FROM orders WHERE id = ANY (?)", "{1,2}"))
        .contains("  Function Scan on a list");
  }

  @Test
  void smallTablesAndWholeReadsGetNoHint() throws SQLException {
    assertThat(sql.run("EXPLAIN SELECT * FROM country WHERE code = 'de'"))
        .containsExactly("Seq Scan on country", "  Filter: code = 'de'");
    assertThat(sql.run("EXPLAIN SELECT status FROM orders ORDER BY status"))
        .containsExactly("Seq Scan on orders", "Sort for ORDER BY");
  }

  @Test
  void jsonHasOneRootAndNoCosts() throws SQLException {
    String query =
        "SELECT c.email FROM orders o JOIN customer c ON c.id = o.customer_id"
            + " WHERE o.due = ? AND o.status <> '\"' ORDER BY c.name";
    List<String> rows = sql.run("EXPLAIN (FORMAT JSON) " + query, LocalDate.of(2026, 1, 2));

    assertThat(rows).hasSize(1);
    assertThat(rows.get(0).replaceAll("\n *", ""))
        .isEqualTo(
            """
            [{"Plan": {"Node Type": "Sort for ORDER BY","Plans": [{"Node Type": "Nested Loop",\
            "Plans": [{"Node Type": "Seq Scan","Relation Name": "orders","Alias": "o",\
            "Filter": "(o.due = ?) AND (o.status <> '\\"')"},\
            {"Node Type": "Index Scan","Index Name": "customer_pkey","Relation Name": "customer",\
            "Alias": "c","Index Cond": "id = ?"}]}]},\
            "Hints": ["This index would serve the statement: CREATE INDEX ON orders (due)"]}]\
            """);
  }

  @Test
  void xmlIsWellFormedWhateverTheQueryHas() throws Exception {
    String explain =
        "EXPLAIN (ANALYZE, FORMAT XML) SELECT (SELECT max(id) FROM orders) FROM country"
            + " WHERE code < '&]]>\1é'";
    try (Connection connection = DriverManager.getConnection(cluster.jdbcUrl());
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(explain)) {
      rows.next();
      Node plan = rows.getSQLXML("QUERY PLAN").getSource(DOMSource.class).getNode();

      assertThat(texts(plan, "Node-Type"))
          .startsWith("Result", "Seq Scan", "Subquery, run once")
          .hasSize(4);
      assertThat(texts(plan, "Filter")).containsExactly("code < '&]]>�é'");
      assertThat(texts(plan, "Rows")).containsExactly("0");
      assertThat(rows.getSQLXML(1).getBinaryStream())
          .hasBinaryContent(rows.getString(1).getBytes(StandardCharsets.UTF_8));
      assertThat(rows.next()).isFalse();
    }
  }

  private static List<String> texts(Node document, String tag) {
    NodeList elements = ((Document) document).getElementsByTagName(tag);
    return IntStream.range(0, elements.getLength())
        .mapToObj(index -> elements.item(index).getTextContent())
        .toList();
  }

  @Test
  void optionsOfPostgresqlAreRead() throws SQLException {
    assertThat(sql.run("EXPLAIN (ANALYZE, BUFFERS, COSTS off, FORMAT text) SELECT 1"))
        .contains("Rows: 1");
    assertThat(sql.run("EXPLAIN VERBOSE SELECT char_length('a') AS n"))
        .containsExactly("Values", "SQL: SELECT length('a') AS n");
    sql.assertRefused("0AL01", "EXPLAIN (FORMAT YAML) SELECT 1");
    sql.assertRefused("42601", "EXPLAIN (QUICKLY) SELECT 1");
    sql.assertRefused("42703", "EXPLAIN ANALYZE SELECT missing FROM orders");
  }

  @Test
  void analyzeRunsNoWrite() throws SQLException {
    sql.assertRefused("0AL01", "EXPLAIN ANALYZE DELETE FROM orders");
    sql.assertRefused("0AL01", "EXPLAIN ANALYZE SELECT lockstep_lock('a', 0)");

    assertThat(sql.run("SELECT count(*) FROM orders")).containsExactly("1000");
  }

  @Test
  void transactionThatHasWrittenIsToldWhatThePlanSees() throws SQLException {
    sql.run("BEGIN");
    try {
      sql.run("DELETE FROM orders");

      assertThat(sql.run("EXPLAIN ANALYZE SELECT id FROM orders"))
          .contains("Rows: 1000", "Note: The plan sees only what is committed.");
    } finally {
      sql.run("ROLLBACK");
    }
  }

  @Test
  void inSqlitesKindPlainExplainListsBytecode(@TempDir Path data) throws Exception {
    try (LocalCluster other = LocalCluster.startInSqliteMode(data, 1);
        TypedSession plain = TypedSession.open(other.jdbcUrl())) {
      plain.run("CREATE TABLE country (name TEXT)");
      assertThat(plain.run("EXPLAIN SELECT * FROM country").get(0)).contains("Init");
      assertThat(plain.run("EXPLAIN ANALYZE SELECT * FROM country"))
          .startsWith("Seq Scan on country", "Rows: 0");
    }
  }
}
