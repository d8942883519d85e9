import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * Upgrades a cluster of a release before 0.5.0, which needs a stop of all nodes. It runs with the
 * release's driver. {@code .ci/upgrade} starts this program.
 */
public final class FullStopTest {
  private static final int ROWS = 500;
  private static final String CONTENT =
      "SELECT id || ' ' || token || ' ' || luck || ' ' || written AS line FROM entry ORDER BY id";

  private FullStopTest() {}

  /** Takes the work directory, both programs, the first port, and whether to corrupt the data. */
  public static void main(String[] arguments) {
    Path oldHome = Path.of(arguments[1]);
    Path newHome = Path.of(arguments[2]);
    Progress.runAndExit(
        arguments[0],
        () -> {
          try (Cluster cluster =
              new Cluster(Path.of(arguments[0]), Integer.parseInt(arguments[3]), newHome)) {
            Progress.print("from " + cluster.versionOf(oldHome));
            cluster.found(oldHome);
            List<String> rows = fill(cluster.url(), Boolean.parseBoolean(arguments[4]));
            upgrade(cluster, newHome);
            checkRows(cluster, rows);
            checkOldDriver(cluster.url());
          }
        });
  }

  /** Writes so many entries that each node has both a snapshot and a log. */
  private static List<String> fill(String url, boolean corrupt) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection(url + "?loginTimeout=600s&failoverTimeout=600s");
        Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE TABLE entry (id INTEGER PRIMARY KEY, token TEXT, luck DEFAULT (random()),"
              + " written TIMESTAMP DEFAULT CURRENT_TIMESTAMP)");
      for (int row = 1; row <= ROWS; row++) {
        statement.execute("INSERT INTO entry (token) VALUES ('t" + row + "')");
      }
      List<String> rows = Rows.of(connection, CONTENT);
      if (corrupt) {
        statement.execute("DELETE FROM entry WHERE id = 7");
      }
      return rows;
    }
  }

  private static void upgrade(Cluster cluster, Path newHome) throws Exception {
    // The last node is killed, so it must replay its log.
    cluster.stop("n3");
    cluster.stop("n2");
    cluster.kill("n1");
    cluster.start("n1", newHome);
    cluster.start("n2", newHome);
    cluster.makeLeader("n1");
    Cluster.Result refused = cluster.sql(cluster.url() + "?loginTimeout=5s", "SELECT 1");
    if (refused.exitCode() == 0 || !refused.output().contains("serves from format")) {
      throw new AssertionError("two of three nodes have answered: " + refused.output());
    }
    // The refusal may be a follower's, which refers to the status for the member's name.
    Await.until(
        "the status to name n3",
        () -> cluster.report().matches("(?s).*No SQL is served in format[^.]*n3 does not.*"));
    Progress.print("two new nodes serve nothing: " + refused.output());
    cluster.start("n3", newHome);
    Await.until("the new data format", cluster::hasNewFormat);
    cluster.verify();
  }

  private static void checkRows(Cluster cluster, List<String> rows) throws Exception {
    String output = cluster.sql(cluster.url(), CONTENT).output();
    List<String> served =
        output
            .lines()
            .map(line -> line.replace('|', ' ').strip())
            .filter(line -> line.matches("\\d+ t\\d+ .*"))
            .toList();
    if (rows.size() != ROWS || !served.equals(rows)) {
      throw new AssertionError("the rows have changed: " + output);
    }
    Progress.print("three new nodes serve the same " + ROWS + " rows");
  }

  private static void checkOldDriver(String url) {
    try {
      DriverManager.getConnection(url).close();
      throw new AssertionError("the release's driver was served");
    } catch (SQLException e) {
      if (!"08P01".equals(e.getSQLState())) {
        throw new AssertionError("the release's driver got " + e.getSQLState(), e);
      }
      Progress.print("the release's driver gets 08P01: " + e.getMessage());
    }
  }
}
