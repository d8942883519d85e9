import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Runs a release's read replica beside new nodes. It translates queries by itself, so it must leave
 * each table of a newer kind to the nodes. {@code .ci/upgrade} starts this program.
 */
public final class ReplicaTest {
  /**
   * Statements that make the table {@code t} one of a newer kind, and a query with its answer.
   *
   * @param ofDatabase whether the change concerns all tables
   */
  private record Kind(String name, boolean ofDatabase, String change, String query, String rows) {}

  private static final String SORTED = "SELECT id FROM t ORDER BY v";

  private static final List<Kind> KINDS =
      List.of(
          typed("INET", "'10.0.0.10'", "'10.0.0.9'"),
          new Kind("CIDR[]", false, "ALTER TABLE t ADD nets CIDR[]", SORTED, "[1, 2]"),
          typed("NUMERIC(38,18)", "10.000000000000000001", "9.000000000000000001"),
          new Kind(
              "an exclusion constraint",
              false,
              "ALTER TABLE t ADD EXCLUDE USING gist (int4range(id, id + 1) WITH &&)",
              SORTED,
              "[1, 2]"),
          typed("INT4RANGE", "'[10,11)'", "'[9,11)'"),
          typed("TEXT COLLATE \"de-x-icu\"", "'Zimmer'", "'adler'"),
          new Kind(
              "an index in a collation",
              false,
              "CREATE INDEX ON t (v COLLATE \"de-x-icu\")",
              SORTED,
              "[1, 2]"),
          new Kind(
              "an index with a newer function",
              false,
              "CREATE INDEX ON t (unaccent(v))",
              SORTED,
              "[1, 2]"),
          new Kind("a further schema", true, "CREATE SCHEMA billing", SORTED, "[1, 2]"));

  private final Cluster cluster;
  private final Path work;

  private ReplicaTest(Cluster cluster, Path work) {
    this.cluster = cluster;
    this.work = work;
  }

  /** Takes two values, of which only the type knows that the second is less. */
  private static Kind typed(String type, String first, String second) {
    String change =
        "DELETE FROM t; ALTER TABLE t ALTER v TYPE %s USING NULL; INSERT INTO t VALUES (1, %s), (2, %s)";
    return new Kind(type, false, change.formatted(type, first, second), SORTED, "[2, 1]");
  }

  /** Takes the work directory, the new program, and the first port. */
  public static void main(String[] arguments) {
    Path work = Path.of(arguments[0]);
    Path home = Path.of(arguments[1]);
    try (Cluster cluster =
        new Cluster(Files.createDirectories(work), Integer.parseInt(arguments[2]), home)) {
      cluster.found(home);
      new ReplicaTest(cluster, work).run();
    } catch (Exception | AssertionError e) {
      e.printStackTrace(System.out);
      UpgradeTest.progress("FAILED. The nodes' logs and data are in " + work);
      System.exit(1);
    }
    UpgradeTest.progress("PASSED");
    System.exit(0);
  }

  private void run() throws Exception {
    Await.until("the new data format", cluster::hasNewFormat);
    for (Kind kind : KINDS) {
      createTables(Cluster.DATABASE);
      try (Connection replica = connect(Cluster.DATABASE, "replica" + KINDS.indexOf(kind))) {
        awaitCopyOf(replica, Set.of("plain", "t"));
        cluster.execute(Cluster.DATABASE, kind.change());
        awaitCopyOf(replica, kind.ofDatabase() ? Set.of() : Set.of("plain"));
        require(kind.name(), kind.rows(), rows(replica, kind.query()));
      }
      cluster.execute(
          Cluster.DATABASE, "DROP FEED copied; DROP TABLE t, plain; DROP SCHEMA IF EXISTS billing");
    }
    cluster.execute(Cluster.DATABASE, "CREATE DATABASE german LOCALE_PROVIDER icu ICU_LOCALE de");
    createTables("german");
    try (Connection replica = connect("german", "german")) {
      awaitCopyOf(replica, Set.of());
      require("a default collation", "[2, 1]", rows(replica, SORTED));
    }
  }

  private void createTables(String database) throws Exception {
    cluster.execute(
        database,
        "CREATE TABLE plain (id INT PRIMARY KEY); CREATE TABLE t (id INT PRIMARY KEY, v TEXT);"
            + " INSERT INTO t VALUES (1, 'Zimmer'), (2, 'adler');"
            + " CREATE FEED copied ON plain, t KEEP 1 HOUR");
  }

  private Connection connect(String database, String directory) throws SQLException {
    return DriverManager.getConnection(
        cluster.url(database)
            + "?replicaFeed=copied&replicaIdleTimeout=0&replica="
            + work.resolve(directory));
  }

  private static void awaitCopyOf(Connection replica, Set<String> tables) throws Exception {
    Await.until(
        "a copy of " + tables,
        () -> status(replica, "ready").equals(true) && status(replica, "tables").equals(tables));
  }

  /** Uses reflection, because this directory is also compiled with releases without a replica. */
  private static Object status(Connection replica, String property) throws Exception {
    Class<?> type = Class.forName("dev.lockstep.replica.ReplicaStatus");
    Optional<?> status = (Optional<?>) type.getMethod("of", Connection.class).invoke(null, replica);
    return type.getMethod(property).invoke(status.orElseThrow());
  }

  private static String rows(Connection connection, String query) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values.toString();
  }

  private static void require(String kind, String expected, String actual) {
    if (!expected.equals(actual)) {
      throw new AssertionError(kind + ": expected " + expected + ", but got " + actual);
    }
    UpgradeTest.progress("the replica leaves to the nodes: " + kind);
  }
}
