package dev.lockstep.testkit.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.support.PostgresServer;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The results of the standard mode, through the driver. For a longer comparison, set {@code
 * -Dlockstep.postgres.schemas=1000}; {@code -Dlockstep.postgres.seed=N} names the first schema.
 */
@Tag("slow")
final class PostgresComparisonIT {
  private static final Path CHINOOK = Path.of("../../examples/shop/src/main/resources/chinook");

  @TempDir static Path directory;
  private static LocalCluster node;

  @BeforeAll
  static void startNode() throws Exception {
    node = LocalCluster.start(directory, 1);
  }

  @AfterAll
  static void stopNode() {
    node.close();
  }

  private static Connection connect() throws SQLException {
    return DriverManager.getConnection(node.jdbcUrl());
  }

  @Test
  void everyResultIsThatOfPostgresOrARefusal(@TempDir Path data) throws Exception {
    long first = Long.getLong("lockstep.postgres.seed", 1);
    int schemas = Integer.getInteger("lockstep.postgres.schemas", 20);
    try (PostgresServer server = PostgresServer.start(data);
        Connection postgres = server.connect();
        Connection lockstep = connect()) {
      DifferentialRun run = new DifferentialRun(postgres, lockstep);
      for (long seed = first; seed < first + schemas; seed++) {
        run.run(seed);
      }
      run.refusals.forEach(System.out::println);
      run.differences.forEach(difference -> System.out.println("Different: " + difference));
      System.out.printf(
          "%d equal results, %d failed on both, %d refused, %d different%n",
          run.equalResults, run.failedOnBoth, run.refusals.size(), run.differences.size());

      assertThat(run.differences).isEmpty();
      assertThat(run.equalResults).as("nine statements of ten").isGreaterThan(schemas * 54);
    }
  }

  @Test
  void expressionsKeepTheRulesOfTheirTypes(@TempDir Path data) throws Exception {
    String schema =
        """
        CREATE TABLE visit (s TEXT, code CHAR(3), seen TIMESTAMP, doc JSON,
          prefix CHAR(3) GENERATED ALWAYS AS (substr(s, 1, 3)) STORED,
          gap CHAR(1) GENERATED ALWAYS AS (substr(s, 3, 1)) STORED,
          preset CHAR(3) DEFAULT (substr('ab cd', 1, 3)));
        INSERT INTO visit (s, code, seen, doc)
          VALUES ('ab cd', 'ab ', '2026-01-31 00:00', '{"n":10}');
        ALTER TABLE visit ADD COLUMN absent CHAR(3);
        CREATE VIEW visit_cast AS SELECT s::char(3) AS cut, seen::timestamptz AS zoned FROM visit\
        """;
    try (PostgresServer server = PostgresServer.start(data);
        Connection postgres = server.connect();
        Connection lockstep = connect();
        Statement onPostgres = postgres.createStatement();
        Statement onLockstep = lockstep.createStatement()) {
      onPostgres.execute("SET TIME ZONE 'UTC'");
      for (String sql : schema.split(";", -1)) {
        onPostgres.execute(sql);
        onLockstep.execute(sql);
      }
      SoftAssertions softly = new SoftAssertions();
      for (String condition :
          List.of(
              "prefix = 'ab' AND prefix = 'ab '",
              "gap = ' '",
              "preset = 'ab'",
              "nullif(code, 'ab ') IS NULL",
              "coalesce(code, 'x') = 'ab '",
              "coalesce(absent, 'longer ') = 'longer'",
              "coalesce(gap, 'none') = ' '",
              "cut = 'ab '",
              "now() > '2001-01-31 02:00+02'",
              "date_trunc('day', zoned + INTERVAL '1 hour') = '2026-01-31 02:00+02'",
              "'yes' AND true",
              "zoned = '2026-01-31 02:00+02'",
              "max(zoned) = '2026-01-31 02:00+02'")) {
        softly
            .assertThat(evaluate(postgres, condition))
            .as("PostgreSQL: " + condition)
            .isEqualTo("true");
        softly.assertThat(evaluate(lockstep, condition)).as(condition).isEqualTo("true");
      }
      for (String condition :
          List.of(
              "max(seen) = '2026-01-31 02:00+02'",
              "(seen::date || ' 02:00+02')::timestamp = seen",
              "coalesce(nullif(seen, seen), '2026-01-31 02:00+02') = seen")) {
        softly
            .assertThat(evaluate(postgres, condition))
            .as("PostgreSQL: " + condition)
            .isEqualTo("false");
        softly.assertThat(evaluate(lockstep, condition)).as(condition).isEqualTo("false");
      }
      for (String condition :
          List.of("doc ->> 'n' > ?", "doc ->> 'n' = ?", "s = ?", "s BETWEEN ? AND 'z'")) {
        softly
            .assertThat(evaluate(postgres, condition, 5))
            .as("PostgreSQL: " + condition)
            .isEqualTo("42883");
        softly.assertThat(evaluate(lockstep, condition, 5)).as(condition).isEqualTo("42804");
        softly
            .assertThat(evaluate(lockstep, condition, "5"))
            .isEqualTo(evaluate(postgres, condition, "5"));
      }
      softly.assertThat(evaluate(lockstep, "nullif(code, ?) IS NULL", "ab ")).isEqualTo("true");
      Map.of(
              "s > max(s)",
              "42803",
              "NOT s",
              "42804",
              "(VALUES (true), (false))",
              "21000",
              "acos(2) > 0",
              "22003")
          .forEach((condition, state) -> {
            softly.assertThat(evaluate(postgres, condition)).as(condition).isEqualTo(state);
            softly.assertThat(evaluate(lockstep, condition)).as(condition).isEqualTo(state);
          });
      softly.assertAll();
    }
  }

  /** Returns the value of a condition for the only visit, or the SQLSTATE of the failure. */
  private static String evaluate(Connection connection, String condition, Object... values) {
    try (PreparedStatement query =
        connection.prepareStatement("SELECT " + condition + " FROM visit, visit_cast")) {
      for (int i = 0; i < values.length; i++) {
        query.setObject(i + 1, values[i]);
      }
      try (ResultSet row = query.executeQuery()) {
        assertThat(row.next()).isTrue();
        return String.valueOf(row.getBoolean(1));
      }
    } catch (SQLException e) {
      return e.getSQLState();
    }
  }

  @Test
  void invoicesOfChinookEqualTheirLines() throws Exception {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE invoice (id INTEGER PRIMARY KEY, total NUMERIC(10,2))");
      statement.execute("CREATE TABLE line (invoice INT, price NUMERIC(10,2), quantity INT)");
      load(connection, "Invoice.csv", "(\\d+),.*,(.+)", "INSERT INTO invoice VALUES (?, ?)");
      load(
          connection,
          "InvoiceLine.csv",
          ".+,(.+),.+,(.+),(.+)",
          "INSERT INTO line VALUES (?, ?, ?)");

      try (ResultSet row =
          statement.executeQuery(
              "SELECT count(*), sum(total) FROM invoice"
                  + " WHERE total = (SELECT sum(price * quantity) FROM line WHERE invoice = id)")) {
        assertThat(row.next()).isTrue();
        assertThat(row.getInt(1)).isEqualTo(412);
        assertThat(row.getBigDecimal(2)).isEqualByComparingTo("2328.60");
      }
    }
  }

  private static void load(Connection connection, String file, String fields, String insert)
      throws Exception {
    List<String> lines = Files.readAllLines(CHINOOK.resolve(file));
    try (PreparedStatement statement = connection.prepareStatement(insert)) {
      for (String line : lines.subList(1, lines.size())) {
        Matcher values = Pattern.compile(fields).matcher(line);
        assertThat(values.matches()).as(line).isTrue();
        for (int i = 1; i <= values.groupCount(); i++) {
          statement.setBigDecimal(i, new BigDecimal(values.group(i)));
        }
        statement.addBatch();
      }
      statement.executeBatch();
    }
  }
}
