import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;

/**
 * An application of the old release. Each writer has a thread, and keeps one connection for the
 * whole upgrade. A conflict is the only error that the application may see.
 */
final class Application implements AutoCloseable {
  private static final int WRITES_PER_STAGE = 20;
  private static final long PAUSE_MILLIS = 100;
  private static final String INSERT = "INSERT INTO entry (token, part) VALUES (?, ?)";
  private static final String TRANSACTION = "transaction";

  private interface Write {
    void store(String token) throws Exception;
  }

  interface Action {
    void run() throws Exception;
  }

  private record Writer(String name, AtomicLong acknowledged, FutureTask<Void> task) {}

  @Entity
  @Table(name = "entry")
  static class Entry {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    Long id;

    String token;
    int part;

    Entry() {}

    Entry(String token, int part) {
      this.token = token;
      this.part = part;
    }
  }

  private final Tokens tokens = new Tokens();
  private final List<Writer> writers = new ArrayList<>();
  private final List<AutoCloseable> resources = new ArrayList<>();
  private final Migrations migrations;

  /** Each write holds the shared lock, so the exclusive one pauses all writers. */
  private final ReadWriteLock pause = new ReentrantReadWriteLock(true);

  /** The URL that the release's manual recommends. */
  private final String url;

  /** The URL of a program that is older than the dialect. */
  private final String plainUrl;

  private volatile boolean stopped;

  Application(String clusterUrl, Path work) throws Exception {
    long seconds = Await.TIME_MAX.toSeconds();
    plainUrl = clusterUrl + "?failoverTimeout=%1$ds&loginTimeout=%1$ds".formatted(seconds);
    url = plainUrl + "&dialect=postgresql15";
    migrations = new Migrations(work.resolve("migrations"));
  }

  String url() {
    return url;
  }

  void start() throws Exception {
    Connection autocommit = connect(url);
    Progress.print("driver " + autocommit.getMetaData().getDriverVersion() + " at " + url);
    execute(
        """
        CREATE TABLE entry (
          id INTEGER PRIMARY KEY AUTOINCREMENT, token TEXT NOT NULL, part INTEGER NOT NULL,
          luck DOUBLE PRECISION DEFAULT (random()), written TIMESTAMP DEFAULT CURRENT_TIMESTAMP);
        CREATE TABLE counter (id INTEGER PRIMARY KEY, n INTEGER NOT NULL);
        INSERT INTO counter VALUES (1, 0)
        """);
    start("autocommit", token -> insertBoth(autocommit, token));
    Connection batch = connect(url);
    start("batch", token -> insertBatch(batch, token));
    for (String each : List.of(url, url, plainUrl)) {
      Connection connection = connect(each);
      connection.setAutoCommit(false);
      start(TRANSACTION, token -> countAndInsert(connection, token));
    }
    SessionFactory hibernate =
        new Configuration()
            .addAnnotatedClass(Entry.class)
            .setProperty("hibernate.connection.url", url)
            .buildSessionFactory();
    resources.add(hibernate);
    start(
        "hibernate",
        token ->
            hibernate.inTransaction(session -> {
              session.persist(new Entry(token, 1));
              session.persist(new Entry(token, 2));
            }));
  }

  private void start(String name, Write write) {
    AtomicLong acknowledged = new AtomicLong();
    FutureTask<Void> task =
        new FutureTask<>(() -> {
          while (!stopped) {
            String token = tokens.next(name);
            if (attempt(write, token)) {
              acknowledged.incrementAndGet();
            } else {
              tokens.rolledBack(token);
            }
            Thread.sleep(PAUSE_MILLIS);
          }
          return null;
        });
    writers.add(new Writer(name, acknowledged, task));
    new Thread(task, name).start();
  }

  /** Returns false after a conflict. */
  private boolean attempt(Write write, String token) throws Exception {
    pause.readLock().lock();
    try {
      write.store(token);
      tokens.acknowledged(token);
      return true;
    } catch (Exception e) {
      for (Throwable cause = e; cause != null; cause = cause.getCause()) {
        if (cause instanceof SQLException failure && "40001".equals(failure.getSQLState())) {
          return false;
        }
      }
      throw e;
    } finally {
      pause.readLock().unlock();
    }
  }

  /** Runs an action while no write is under way, and returns the tokens acknowledged until then. */
  Set<String> pauseFor(Action action) throws Exception {
    pause.writeLock().lock();
    try {
      action.run();
      return tokens.allAcknowledged();
    } finally {
      pause.writeLock().unlock();
    }
  }

  private static void insertBoth(Connection connection, String token) throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO entry (token, part) VALUES (?, 1), (?, 2)")) {
      insert.setString(1, token);
      insert.setString(2, token);
      insert.executeUpdate();
    }
  }

  private static void insertBatch(Connection connection, String token) throws SQLException {
    try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
      for (int part = 1; part <= 2; part++) {
        insert.setString(1, token);
        insert.setInt(2, part);
        insert.addBatch();
      }
      insert.executeBatch();
    }
  }

  private static void countAndInsert(Connection connection, String token) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.executeUpdate("UPDATE counter SET n = n + 1 WHERE id = 1");
      insertBoth(connection, token);
      connection.commit();
    } catch (SQLException e) {
      if (!connection.isClosed()) {
        connection.rollback();
      }
      throw e;
    }
  }

  /** Runs one more migration with each tool, and repeats it after a conflict. */
  void migrate() throws Exception {
    String flyway = tokens.next("flyway");
    String liquibase = tokens.next("liquibase");
    migrations.add(flyway, liquibase);
    Await.until("Flyway", () -> attempt(token -> migrations.runFlyway(url), flyway));
    Await.until("Liquibase", () -> attempt(token -> migrations.runLiquibase(url), liquibase));
  }

  /** Waits until each writer has had further writes acknowledged. Throws what a writer threw. */
  void awaitWrites() throws Exception {
    List<Long> before = writers.stream().map(writer -> writer.acknowledged().get()).toList();
    for (int i = 0; i < writers.size(); i++) {
      Writer writer = writers.get(i);
      long goal = before.get(i) + WRITES_PER_STAGE;
      Await.until(
          "writes of " + writer.name(),
          () -> {
            if (writer.task().isDone()) {
              writer.task().get();
            }
            return writer.acknowledged().get() >= goal;
          });
    }
  }

  /** Imitates a database that loses half of one write and repeats half of another. */
  void corrupt() throws Exception {
    awaitWrites();
    execute(
        """
        DELETE FROM entry WHERE id = (SELECT min(id) FROM entry);
        INSERT INTO entry (token, part) SELECT max(token), 1 FROM entry
        """);
  }

  /** Returns a summary of the writes, or throws if the rows contradict what a writer was told. */
  String check() throws SQLException {
    try (Connection connection = DriverManager.getConnection(url)) {
      String summary = tokens.check(connection);
      checkCounter(connection);
      return summary;
    }
  }

  /** Throws unless a restored database has exactly these writes. The writers must have ended. */
  void checkRestored(String restoredUrl, Set<String> acknowledged) throws SQLException {
    String properties = url.substring(url.indexOf('?'));
    try (Connection connection = DriverManager.getConnection(restoredUrl + properties)) {
      tokens.checkOnly(connection, acknowledged);
      checkCounter(connection);
    }
  }

  private static void checkCounter(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT n, (SELECT count(DISTINCT token) FROM entry WHERE token LIKE '%s-%%')"
                        .formatted(TRANSACTION)
                    + " FROM counter")) {
      row.next();
      if (row.getLong(1) != row.getLong(2)) {
        throw new AssertionError(row.getLong(2) + " transactions counted to " + row.getLong(1));
      }
    }
  }

  /** Ends the writers. Throws what a writer threw. */
  void finish() throws Exception {
    stopped = true;
    for (Writer writer : writers) {
      writer.task().get();
    }
  }

  private Connection connect(String to) throws SQLException {
    Connection connection = DriverManager.getConnection(to);
    resources.add(connection);
    return connection;
  }

  private void execute(String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  @Override
  public void close() throws Exception {
    stopped = true;
    for (AutoCloseable resource : resources) {
      resource.close();
    }
  }
}
