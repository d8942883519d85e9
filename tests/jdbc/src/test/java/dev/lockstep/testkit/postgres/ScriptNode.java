package dev.lockstep.testkit.postgres;

import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.postgres.Script.Case;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.BiConsumer;

/** One node, which gives each script an empty database in the standard mode. */
final class ScriptNode implements AutoCloseable {
  private static final String OPTIONS =
      "?sqlMode=standard&connectTimeout=5m&loginTimeout=5m&failoverTimeout=5m";

  private final LocalCluster cluster;

  ScriptNode(Path directory) throws Exception {
    cluster = LocalCluster.start(directory, 1);
  }

  void run(Script script, BiConsumer<Case, Answer> answers) throws SQLException {
    String database = script.name().replace('-', '_');
    String url = cluster.createDatabase(database);
    try (Connection first = DriverManager.getConnection(cluster.jdbcUrl() + OPTIONS);
        Statement administration = first.createStatement()) {
      try (Connection connection = DriverManager.getConnection(url + OPTIONS)) {
        script.cases().forEach(each -> answers.accept(each, Answer.of(connection, each)));
      }
      administration.execute("DROP DATABASE \"" + database + "\"");
    }
  }

  @Override
  public void close() {
    cluster.close();
  }
}
