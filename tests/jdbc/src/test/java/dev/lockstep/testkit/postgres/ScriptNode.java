package dev.lockstep.testkit.postgres;

import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.postgres.Script.Case;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.BiConsumer;

/** One node, which gives each script an empty database. */
final class ScriptNode implements AutoCloseable {

  static final String PATIENCE = "?connectTimeout=5m&loginTimeout=5m&failoverTimeout=5m";

  private final LocalCluster cluster;

  private int created;

  ScriptNode(Path directory) throws Exception {
    cluster = LocalCluster.start(directory, 1);
  }

  /** What a test does with a connection. */
  interface Client {
    void use(Connection connection) throws SQLException;
  }

  void run(Script script, BiConsumer<Case, Answer> answers) throws SQLException {
    withEmptyDatabase(
        "",
        connection ->
            script
                .cases()
                .forEach(each -> answers.accept(each, Answer.of(connection, each, Reading.EXACT))));
  }

  /**
   * Runs a client whose URL ends with some further properties, such as {@code &currentSchema=app}.
   */
  void withEmptyDatabase(String properties, Client client) throws SQLException {
    String database = "script" + ++created;
    String url = cluster.createDatabase(database);
    try (Connection first = DriverManager.getConnection(cluster.jdbcUrl() + PATIENCE);
        Statement administration = first.createStatement()) {
      try (Connection connection = DriverManager.getConnection(url + PATIENCE + properties)) {
        client.use(connection);
      }
      administration.execute("DROP DATABASE \"" + database + "\"");
    }
  }

  @Override
  public void close() {
    cluster.close();
  }
}
