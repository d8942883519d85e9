package dev.lockstep.testkit.postgres;

import dev.lockstep.testkit.LocalCluster;
import dev.lockstep.testkit.postgres.Script.Case;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;

/** One node, which gives each script an empty database in the standard mode. */
final class ScriptNode implements AutoCloseable {
  static final String WITH_DIALECT = "dialect=postgresql&longQuotients=true";
  static final String WITHOUT_DIALECT = "sqlMode=standard";
  private static final int DATABASES_AHEAD = 3;
  static final String PATIENCE = "&connectTimeout=5m&loginTimeout=5m&failoverTimeout=5m";

  private final LocalCluster cluster;

  /** A new database needs a second or two to agree on its format, so some are made ahead. */
  private final Deque<String> urls = new ArrayDeque<>();

  private int created;

  ScriptNode(Path directory) throws Exception {
    cluster = LocalCluster.start(directory, 1);
  }

  /** What a test does with a connection. */
  interface Client {
    void use(Connection connection) throws SQLException;
  }

  void run(Script script, String property, BiConsumer<Case, Answer> answers) throws SQLException {
    Reading reading = property.startsWith(WITH_DIALECT) ? Reading.EXACT : Reading.OBJECTS;
    List<Case> cases = reading == Reading.EXACT ? script.casesWithDialect() : script.cases();
    withEmptyDatabase(
        property + (script.needsRealSchemas() ? "&realSchemas=true" : ""),
        connection ->
            cases.forEach(each -> answers.accept(each, Answer.of(connection, each, reading))));
  }

  void withEmptyDatabase(String property, Client client) throws SQLException {
    String options = "?" + property + PATIENCE;
    while (urls.size() <= DATABASES_AHEAD) {
      urls.add(cluster.createDatabase("script" + ++created));
    }
    String url = urls.remove();
    String database = "script" + (created - urls.size());
    try (Connection first = DriverManager.getConnection(cluster.jdbcUrl() + options);
        Statement administration = first.createStatement()) {
      try (Connection connection = DriverManager.getConnection(url + options)) {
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
