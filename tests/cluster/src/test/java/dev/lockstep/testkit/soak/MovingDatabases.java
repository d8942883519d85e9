package dev.lockstep.testkit.soak;

import dev.lockstep.testkit.ProcessCluster;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Two additional databases, one of each kind, that swap their nodes. The {@link
 * SoakCluster#SURVIVOR} always has one of them, so its resources stay level unless a move leaks.
 */
final class MovingDatabases {
  static final String STANDARD = "billing";
  static final String SQLITE = "stock";
  static final List<String> NAMES = List.of(STANDARD, SQLITE);

  /** The nodes that always have both databases. */
  static final List<String> STAYING = List.of("n2", "n3");

  private static final List<List<String>> PLACES =
      List.of(List.of("n1", "n2", "n3"), List.of("n2", "n3", "n4"));

  private final String firstUrl;
  private final SoakReport report;
  private int swaps;

  MovingDatabases(String firstUrl, SoakReport report) {
    this.firstUrl = firstUrl;
    this.report = report;
  }

  static boolean isStandard(String name) {
    return name.equals(STANDARD);
  }

  String url(String name) {
    return firstUrl.replace("/" + ProcessCluster.DATABASE, "/" + name);
  }

  List<String> nodesOf(String name) {
    return PLACES.get((NAMES.indexOf(name) + swaps) % 2);
  }

  /** Returns the database that the survivor lacks. */
  String offSurvivor() {
    return NAMES.get((swaps + 1) % 2);
  }

  void create() throws SQLException {
    for (String name : NAMES) {
      place(
          "CREATE DATABASE "
              + name
              + (isStandard(name) ? "" : " sql_mode = sqlite")
              + " ON NODES "
              + nodeList(name));
      executeIn(
          name, isStandard(name) ? CounterClient.STANDARD_SCHEMA : CounterClient.SQLITE_SCHEMA);
      executeIn(name, "CREATE TABLE trap (x text)");
    }
  }

  /**
   * Repeats a statement while the cluster refuses it because a node is slow to answer (55000), or
   * has last reported a full disk (53100), or because the catalog has just changed.
   */
  private void place(String sql) {
    Soak.await(
        sql,
        () -> {
          try {
            execute(firstUrl, sql);
            return true;
          } catch (SQLException e) {
            if (!String.valueOf(e.getSQLState()).matches("55000|53100")
                && !e.getMessage().contains("changed meanwhile")) {
              throw e;
            }
            report.count("Errors other than conflicts", "SQLSTATE " + e.getSQLState());
            return false;
          }
        });
  }

  void executeIn(String name, String sql) throws SQLException {
    execute(url(name), sql);
  }

  /** Returns the nodes that lead one of these databases now. */
  List<String> leaders() throws SQLException {
    return column(
        "SELECT leader FROM lockstep.all_databases WHERE NOT is_first AND leader IS NOT NULL");
  }

  /** Returns the databases that a node leads now, which may include the first. */
  List<String> ledBy(String node) throws SQLException {
    return column("SELECT name FROM lockstep.all_databases WHERE leader = '" + node + "'");
  }

  private List<String> column(String query) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection(firstUrl);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }

  /** Returns within a second, so that faults hit the moves in different phases. */
  void beginSwap(Random random) throws InterruptedException {
    swaps++;
    beginMoves();
    TimeUnit.MILLISECONDS.sleep(random.nextInt(1_000));
  }

  /** Names the nodes that each database should have. */
  void beginMoves() {
    for (String name : NAMES) {
      place("ALTER DATABASE " + name + " SET NODES " + nodeList(name));
      report.count("Injected", "move of a database");
    }
  }

  void awaitPlaces() {
    for (String name : NAMES) {
      Soak.await("the move of " + name, () -> isInPlace(name));
    }
  }

  /**
   * Sends a write that kills each node that applies it, to the database that the survivor lacks.
   */
  void writeFatalEntry() {
    // The answer comes only after each of three nodes has started twice, at worst in turn.
    String timeout = "failoverTimeout=" + 3 * Soak.PATIENCE.toSeconds() + "s";
    String url = url(offSurvivor()).replaceFirst("failoverTimeout=\\w+", timeout);
    try {
      execute(url, "INSERT INTO trap VALUES (lockstep_error('fatal_to_run " + swaps + "'))");
      report.violation("the fatal entry", "was acknowledged");
    } catch (SQLException e) {
      if (!"58000".equals(e.getSQLState())) {
        report.violation(
            "the fatal entry", "ended with " + e.getSQLState() + ": " + e.getMessage());
      }
    }
  }

  private boolean isInPlace(String name) throws SQLException {
    try (Connection connection = DriverManager.getConnection(firstUrl);
        Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT nodes FROM lockstep.all_databases WHERE state = 'ready' AND name = '"
                    + name
                    + "'")) {
      return row.next()
          && Set.of(row.getString(1).split(" ", -1)).equals(Set.copyOf(nodesOf(name)));
    }
  }

  private String nodeList(String name) {
    return "(" + String.join(", ", nodesOf(name)) + ")";
  }

  private static void execute(String url, String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
