package dev.lockstep.testkit.junit;

import dev.lockstep.jdbc.LockstepDataSource;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.testkit.LocalCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives a test class, with its nested ones, a cluster inside this JVM:
 *
 * <pre>{@code
 * @RegisterExtension
 * static final LockstepExtension LOCKSTEP =
 *     LockstepExtension.threeNodes()
 *         .withSchema(pool -> Flyway.configure().dataSource(pool).load().migrate());
 *
 * @Test
 * void accountsAreStored(DataSource pool) {
 *   // ...
 * }
 * }</pre>
 *
 * <p>Before each test the nodes that a test has killed are started again, and the database is
 * emptied and gets its schema. Test methods and their callbacks may have a {@link DataSource} as a
 * parameter, or a {@link Connection}, which is closed after the test. When the class is done the
 * nodes are stopped and their data is deleted.
 *
 * <p>Must be registered in a static field. The tests of a class must not run in parallel.
 */
public final class LockstepExtension
    implements BeforeAllCallback,
        BeforeEachCallback,
        AfterEachCallback,
        AfterAllCallback,
        ParameterResolver {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final int NODES = 3;

  private final int nodeCount;
  private final List<Schema> schemas = new ArrayList<>();
  private final Map<String, List<Schema>> otherDatabases = new LinkedHashMap<>();
  private final List<Connection> connections = new ArrayList<>();
  private boolean keepsData;
  private boolean standardMode = true;
  private String urlProperties = "";
  private UnaryOperator<NodeConfig> settings = UnaryOperator.identity();

  /** The nesting depth of the test classes that are running. */
  private int depth;

  private Path directory;
  private LocalCluster cluster;
  private DataSource dataSource;

  /** Creates the tables and rows that every test starts with. */
  @FunctionalInterface
  public interface Schema {
    void create(DataSource dataSource) throws Exception;
  }

  private LockstepExtension(int nodeCount) {
    this.nodeCount = nodeCount;
  }

  /** Creates an extension with a single node, which starts fastest. */
  public static LockstepExtension oneNode() {
    return new LockstepExtension(1);
  }

  /** Creates an extension with three nodes, for tests of failover. */
  public static LockstepExtension threeNodes() {
    return new LockstepExtension(NODES);
  }

  /** Adds a setup step that runs before each test, on the emptied database. Steps run in order. */
  public LockstepExtension withSchema(Schema schema) {
    schemas.add(schema);
    return this;
  }

  /**
   * Adds a database beside the first one, in the same SQL mode. Like the first, it is emptied and
   * gets its setup steps before each test.
   */
  public LockstepExtension withDatabase(String name, Schema... steps) {
    otherDatabases.computeIfAbsent(name, added -> new ArrayList<>()).addAll(List.of(steps));
    return this;
  }

  /** Keeps the data between tests instead of emptying the database. */
  public LockstepExtension keepingData() {
    keepsData = true;
    return this;
  }

  /** Founds the databases in SQLite's kind, so that they speak SQLite's SQL. */
  public LockstepExtension inSqliteMode() {
    standardMode = false;
    return this;
  }

  /** Founds the databases in PostgreSQL's kind, which is the default. */
  public LockstepExtension inStandardMode() {
    standardMode = true;
    return this;
  }

  /**
   * Gives all URLs and connections the property {@code dialect=postgresql15}, which a database of
   * PostgreSQL's kind does not need. Append further properties to a URL with {@code &}.
   */
  public LockstepExtension withPostgres15Dialect() {
    urlProperties = "?dialect=postgresql15";
    return inStandardMode();
  }

  /** Like {@link #withPostgres15Dialect}, for an application with {@code dialect=postgresql}. */
  public LockstepExtension withPostgresDialect() {
    urlProperties = "?dialect=postgresql";
    return inStandardMode();
  }

  /**
   * Sets how long followers wait without hearing from the leader before they start an election. A
   * longer timeout avoids needless elections on a busy machine.
   */
  public LockstepExtension withElectionTimeout(Duration timeout) {
    int millis = Math.toIntExact(timeout.toMillis());
    settings = config -> config.withElectionTimeoutMillis(millis);
    return this;
  }

  /** A URL with the addresses of all nodes. */
  public String jdbcUrl() {
    return started().jdbcUrl() + urlProperties;
  }

  /** A URL of the named database, with the addresses of all nodes. */
  public String jdbcUrlOf(String database) {
    return started().jdbcUrlOf(database) + urlProperties;
  }

  /** Returns an unpooled data source. Wrap it in a pool if your application uses one. */
  public DataSource dataSource() {
    started();
    return dataSource;
  }

  /** Returns an unpooled data source for the named database. */
  public DataSource dataSourceOf(String database) {
    return dataSourceAt(jdbcUrlOf(database));
  }

  private static DataSource dataSourceAt(String url) {
    LockstepDataSource source = new LockstepDataSource();
    source.setUrl(url);
    return source;
  }

  /** The ids of the nodes that run: {@code n1}, {@code n2}, {@code n3}. */
  public List<String> running() {
    return started().running();
  }

  /** Waits for a leader and returns its id. */
  public String leader() {
    return started().awaitLeader(TIMEOUT);
  }

  /** Stops the leader as if its process had been killed, and returns its id. */
  public String killLeader() {
    String leader = leader();
    kill(leader);
    return leader;
  }

  /** Ends a node, as if its process was killed. */
  public void kill(String node) {
    started().kill(node);
  }

  /** Starts a node that was killed, with the data it had. */
  public void start(String node) {
    try {
      started().start(node);
    } catch (NodeStartException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }

  private LocalCluster started() {
    if (cluster == null) {
      throw new IllegalStateException(
          "the cluster runs from before the first test of the class to after the last one;"
              + " the extension must be registered in a static field");
    }
    return cluster;
  }

  @Override
  public void beforeAll(ExtensionContext context) throws Exception {
    depth++;
    if (depth > 1) {
      return;
    }
    try {
      directory = Files.createTempDirectory("lockstep-test-");
      cluster =
          LocalCluster.start(
              directory, nodeCount, node -> settings.apply(node).withStandardMode(standardMode));
      cluster.awaitLeader(TIMEOUT);
      dataSource = dataSourceAt(jdbcUrl());
      for (String database : otherDatabases.keySet()) {
        cluster.createDatabase(database);
      }
      if (keepsData) {
        createSchema();
      }
    } catch (Exception | Error e) {
      // The setup failed, so stop the cluster right away. JUnit will still call afterAll, which
      // then has nothing left to do.
      depth--;
      stop();
      throw e;
    }
  }

  @Override
  public void beforeEach(ExtensionContext context) throws Exception {
    List<String> running = started().running();
    IntStream.rangeClosed(1, nodeCount)
        .mapToObj(number -> "n" + number)
        .filter(node -> !running.contains(node))
        .forEach(this::start);
    if (!keepsData) {
      DatabaseReset.run(dataSourceAt(cluster.jdbcUrl()));
      for (String database : otherDatabases.keySet()) {
        DatabaseReset.run(dataSourceAt(cluster.jdbcUrlOf(database)));
      }
      createSchema();
    }
  }

  private void createSchema() throws Exception {
    for (Schema schema : schemas) {
      schema.create(dataSource);
    }
    for (Map.Entry<String, List<Schema>> database : otherDatabases.entrySet()) {
      for (Schema schema : database.getValue()) {
        schema.create(dataSourceOf(database.getKey()));
      }
    }
  }

  @Override
  public void afterEach(ExtensionContext context) throws SQLException {
    SQLException failure = null;
    for (Connection connection : connections) {
      try {
        connection.close();
      } catch (SQLException e) {
        failure = e;
      }
    }
    connections.clear();
    if (failure != null) {
      throw failure;
    }
  }

  @Override
  public void afterAll(ExtensionContext context) throws Exception {
    if (depth == 0) {
      return;
    }
    depth--;
    if (depth == 0) {
      // Close the connections that were injected into @BeforeAll and @AfterAll methods.
      try {
        afterEach(context);
      } finally {
        stop();
      }
    }
  }

  private void stop() throws IOException {
    try {
      if (cluster != null) {
        cluster.close();
      }
    } finally {
      cluster = null;
      dataSource = null;
      if (directory != null) {
        delete(directory);
        directory = null;
      }
    }
  }

  private static void delete(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      files
          .sorted(Comparator.reverseOrder())
          .forEach(file -> {
            try {
              Files.delete(file);
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          });
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    return type == DataSource.class || type == Connection.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    if (parameter.getParameter().getType() == DataSource.class) {
      return dataSource();
    }
    try {
      Connection connection = dataSource().getConnection();
      connections.add(connection);
      return connection;
    } catch (SQLException e) {
      throw new IllegalStateException("no connection to the cluster: " + e.getMessage(), e);
    }
  }
}
