package dev.lockstep.testkit.dialect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the script {@code materialized-views} cannot show with one client in autocommit mode. */
final class MaterializedViewsIT {
  private static final String DONE = "00000";
  private static final String REFRESH = "REFRESH MATERIALIZED VIEW total";

  private static LocalCluster node;
  private static Connection boss;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    node = LocalCluster.start(directory, 1);
    try (Connection first = DriverManager.getConnection(url())) {
      run(first, "CREATE USER boss SUPERUSER PASSWORD 'long-enough'");
    }
    boss = connect("boss");
    run(boss, "CREATE USER clerk PASSWORD 'long-enough'");
  }

  @AfterAll
  static void stop() throws SQLException {
    boss.close();
    node.close();
  }

  @BeforeEach
  void createView() throws SQLException {
    run(boss, "DROP SCHEMA IF EXISTS public, north, south CASCADE");
    run(boss, "CREATE TABLE sale (n int); INSERT INTO sale VALUES (1)");
    run(boss, "CREATE MATERIALIZED VIEW total AS SELECT sum(n) AS n FROM sale");
  }

  @Test
  void othersReadTheOldRowsUntilTheCommit() throws SQLException {
    try (Connection job = transaction()) {
      run(job, "INSERT INTO sale VALUES (2)");
      try (PreparedStatement refresh = job.prepareStatement(REFRESH)) {
        assertThat(refresh.executeUpdate()).isZero();
      }

      assertThat(values(job, "TABLE total")).isEqualTo("3");
      assertThat(values(boss, "TABLE total")).isEqualTo("1");
      job.commit();
      assertThat(values(boss, "TABLE total")).isEqualTo("3");
    }
  }

  @Test
  void beingPopulatedIsPartOfTheTransaction() throws SQLException {
    run(boss, REFRESH + " WITH NO DATA");
    try (Connection job = transaction()) {
      run(job, REFRESH);
      assertThat(values(job, "TABLE total")).isEqualTo("1");
      assertThat(state(boss, "TABLE total")).isEqualTo("55000");
      job.rollback();
      assertThat(state(job, "TABLE total")).isEqualTo("55000");
      job.rollback();

      run(job, REFRESH);
      job.commit();
      assertThat(values(boss, "TABLE total")).isEqualTo("1");
    }
  }

  @Test
  void refreshDoesNotFailAnOpenWriter() throws SQLException {
    try (Connection writer = transaction()) {
      run(writer, "INSERT INTO sale VALUES (2)");
      run(boss, REFRESH);
      run(writer, "INSERT INTO sale VALUES (3)");
      writer.commit();
    }

    assertThat(values(boss, "SELECT n FROM total UNION ALL SELECT sum(n) FROM sale"))
        .isEqualTo("1 6");
  }

  @Test
  void writeBesideAnOpenRefreshFailsNeither() throws Exception {
    try (Connection job = transaction()) {
      run(job, REFRESH);
      FutureTask<String> write = inThread(() -> state(boss, "INSERT INTO sale VALUES (2)"));
      job.commit();
      assertThat(write.get()).isEqualTo(DONE);
    }
  }

  @Test
  void twoRefreshesOfAnEmptyViewLeaveEachRowOnce() throws Exception {
    run(boss, "CREATE MATERIALIZED VIEW large AS SELECT n FROM sale WHERE n > 1");
    run(boss, "INSERT INTO sale VALUES (2)");
    try (Connection job = transaction()) {
      run(job, "REFRESH MATERIALIZED VIEW large");
      FutureTask<String> other = inThread(() -> state(boss, "REFRESH MATERIALIZED VIEW large"));
      job.commit();
      assertThat(other.get()).isEqualTo(DONE);
    }

    assertThat(values(boss, "TABLE large")).isEqualTo("2");
  }

  @Test
  void triggerRefreshesInATransaction() throws SQLException {
    run(
        boss,
        """
        CREATE FUNCTION renew() RETURNS trigger LANGUAGE plpgsql
          AS $$ BEGIN REFRESH MATERIALIZED VIEW total; RETURN NULL; END $$;
        CREATE TRIGGER renewing AFTER INSERT ON sale FOR EACH STATEMENT EXECUTE FUNCTION renew()
        """);
    try (Connection writer = transaction()) {
      run(writer, "INSERT INTO sale VALUES (2)");
      assertThat(values(writer, "TABLE total")).isEqualTo("3");
      writer.commit();
    }

    assertThat(values(boss, "TABLE total")).isEqualTo("3");
  }

  @Test
  void readerNeedsOnlyTheRightOnTheView() throws SQLException {
    run(boss, "GRANT ALL ON total TO clerk; ALTER MATERIALIZED VIEW total RENAME TO totals");
    try (Connection clerk = connect("clerk")) {
      assertThat(values(clerk, "TABLE totals")).isEqualTo("1");
      assertThat(state(clerk, "TABLE sale")).isEqualTo("42501");
      assertThat(state(clerk, "REFRESH MATERIALIZED VIEW totals")).isEqualTo("42501");
    }
  }

  @Test
  void noRightOpensTheQueryOfAView() throws SQLException {
    run(boss, "CREATE SCHEMA north; CREATE SCHEMA south");
    run(boss, "GRANT USAGE ON SCHEMA north, south TO clerk");
    run(boss, "ALTER DEFAULT PRIVILEGES IN SCHEMA north GRANT SELECT ON TABLES TO clerk");
    run(boss, "CREATE MATERIALIZED VIEW north.revoked AS TABLE sale");
    run(boss, "CREATE MATERIALIZED VIEW south.granted AS TABLE sale");
    run(boss, "GRANT SELECT ON ALL TABLES IN SCHEMA south TO clerk");
    run(boss, "REVOKE SELECT ON north.revoked FROM clerk");

    try (Connection clerk = connect("clerk")) {
      assertThat(state(clerk, "TABLE north.\"revoked (materialized)\"")).isEqualTo("42501");
      assertThat(state(clerk, "TABLE south.\"granted (materialized)\"")).isEqualTo("42501");
      assertThat(values(clerk, "TABLE south.granted")).isEqualTo("1");
    }
    assertThat(values(boss, "SELECT object FROM lockstep.grants")).doesNotContain("materialized");
  }

  @Test
  void movesBetweenSchemasAndGoesWithItsOwn() throws SQLException {
    run(boss, "CREATE SCHEMA north; ALTER MATERIALIZED VIEW total SET SCHEMA north");
    run(boss, "ALTER SCHEMA north RENAME TO south; INSERT INTO sale VALUES (2)");
    try (Connection session = connect("boss")) {
      run(session, "SET search_path = south, public");
      run(session, "CREATE MATERIALIZED VIEW twice AS SELECT 2 * n AS n FROM total WITH NO DATA");
      run(session, REFRESH + "; REFRESH MATERIALIZED VIEW twice");
    }

    assertThat(values(boss, "TABLE south.twice")).isEqualTo("6");
    run(boss, "DROP SCHEMA south CASCADE");
    assertThat(values(boss, "SELECT name FROM sqlite_schema WHERE name NOT LIKE 'sqlite%'"))
        .isEqualTo("sale");
  }

  @Test
  void feedHasTheChangesOfARefresh() throws SQLException {
    run(boss, "CREATE FEED changes ON total KEEP 1 DAY; INSERT INTO sale VALUES (2)");
    run(boss, REFRESH);

    assertThat(values(boss, "SELECT lower(op) FROM changes ORDER BY position"))
        .endsWith("delete insert");
  }

  @Test
  void cannotReadATemporaryTable() throws SQLException {
    String script = "CREATE TEMP TABLE t (n int); CREATE MATERIALIZED VIEW m AS SELECT n FROM t";

    assertThat(state(boss, script)).isEqualTo("0AL01");
  }

  @Test
  void metaDataShowsOneRelation() throws SQLException {
    run(boss, "CREATE INDEX by_n ON total (n); COMMENT ON MATERIALIZED VIEW total IS 'all sales'");
    DatabaseMetaData meta = boss.getMetaData();

    assertThat(column(meta.getTables(null, "public", "tot%", null), "TABLE_TYPE"))
        .isEqualTo("MATERIALIZED VIEW");
    assertThat(column(meta.getTables(null, "public", "total", null), "REMARKS"))
        .isEqualTo("all sales");
    String[] others = {"TABLE", "VIEW"};
    assertThat(column(meta.getTables(null, "public", "%", others), "TABLE_NAME")).isEqualTo("sale");
    assertThat(column(meta.getColumns(null, "public", "%", "%"), "TYPE_NAME"))
        .isEqualTo("int4 int8");
    assertThat(column(meta.getIndexInfo(null, "public", "total", false, false), "INDEX_NAME"))
        .isEqualTo("by_n");
  }

  private static String url() {
    return node.jdbcUrl();
  }

  private static Connection connect(String user) throws SQLException {
    return DriverManager.getConnection(url(), user, "long-enough");
  }

  private static Connection transaction() throws SQLException {
    Connection connection = connect("boss");
    connection.setAutoCommit(false);
    return connection;
  }

  private static FutureTask<String> inThread(Callable<String> work) {
    FutureTask<String> task = new FutureTask<>(work);
    new Thread(task).start();
    return task;
  }

  private static void run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static String state(Connection connection, String sql) {
    try {
      run(connection, sql);
      return DONE;
    } catch (SQLException e) {
      return e.getSQLState();
    }
  }

  private static String values(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      ResultSet rows = statement.executeQuery(query);
      return column(rows, rows.getMetaData().getColumnLabel(1));
    }
  }

  private static String column(ResultSet rows, String label) throws SQLException {
    try (rows) {
      StringJoiner values = new StringJoiner(" ");
      while (rows.next()) {
        values.add(rows.getString(label));
      }
      return values.toString();
    }
  }
}
