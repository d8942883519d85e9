package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.lockstep.jdbc.LockstepDataSource;
import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.node.Secret;
import dev.lockstep.server.tls.NodeTls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Users, rights and TLS, as clients of a cluster of three nodes meet them. */
final class SecurityIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  @TempDir static Path directory;
  private static LocalCluster cluster;
  private static String url;

  @BeforeAll
  static void start() throws Exception {
    TestAuthority authority = new TestAuthority("nodes");
    cluster =
        LocalCluster.start(
            directory,
            3,
            config -> {
              try {
                return config.withSecurity(
                    new NodeSecurity(
                        NodeTls.open(authority.node(directory, config.node())),
                        null,
                        new Secret("it's secret"),
                        true));
              } catch (java.io.IOException e) {
                throw new IllegalStateException(e);
              }
            });
    url = cluster.jdbcUrl();
    Waiting.until(
        "administrator",
        PATIENCE,
        () -> {
          try (Connection admin = admin()) {
            return Optional.of(admin.isValid(1));
          } catch (SQLException e) {
            return Optional.empty();
          }
        });
    try (Connection admin = admin();
        Statement statement = admin.createStatement()) {
      statement.execute(
          "CREATE TABLE account(id INTEGER PRIMARY KEY, owner TEXT UNIQUE, balance INTEGER);"
              + "CREATE TABLE secret(word TEXT);"
              + "CREATE TABLE audit(id INTEGER PRIMARY KEY AUTOINCREMENT, what TEXT);"
              + "CREATE TABLE payment(id INTEGER PRIMARY KEY,"
              + " account INTEGER REFERENCES account ON DELETE CASCADE, amount INTEGER);"
              + "CREATE VIEW owners AS SELECT owner, length(word) AS n FROM account, secret;"
              + "CREATE TRIGGER audited AFTER INSERT ON payment"
              + " BEGIN INSERT INTO audit(what) VALUES ('payment'); END;"
              + "INSERT INTO secret VALUES ('xyzzy');"
              + "INSERT INTO account VALUES (1, 'ann', 100), (2, 'bob', 5)");
      statement.execute("CREATE USER clerk PASSWORD 'clerk''s'");
      statement.execute("CREATE ROLE accounting");
      statement.execute("GRANT SELECT, INSERT ON payment TO accounting");
      statement.execute("GRANT SELECT ON owners TO clerk");
      statement.execute("GRANT accounting TO clerk");
    }
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static Connection admin() throws SQLException {
    return DriverManager.getConnection(url, "admin", "it's secret");
  }

  private static Connection clerk() throws SQLException {
    return DriverManager.getConnection(url, "clerk", "clerk's");
  }

  private static void assertRefused(String sqlState, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            SQLException.class,
            e -> assertThat(e.getSQLState()).as(e.toString()).isEqualTo(sqlState));
  }

  @Test
  void theAuditLogHasEachChangeAndDenialOnce() throws Exception {
    Logger audit = (Logger) LoggerFactory.getLogger("dev.lockstep.audit");
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.list = new CopyOnWriteArrayList<>();
    lines.start();
    audit.setLevel(Level.INFO);
    audit.addAppender(lines);
    try {
      // Again after a change of the leader, where statements are rightly logged by both.
      await()
          .atMost(PATIENCE)
          .untilAsserted(() -> {
            lines.list.clear();
            changeOnceAndBeDeniedTwice();
            assertThat(lines.list)
                .map(ILoggingEvent::getMessage)
                .map(line -> line.substring(0, line.indexOf(' ')))
                .filteredOn(word -> !word.equals("login"))
                .containsExactly("change", "denied", "denied");
          });
    } finally {
      audit.detachAppender(lines);
      audit.setLevel(null);
    }
  }

  private static void changeOnceAndBeDeniedTwice() throws SQLException {
    try (Connection admin = admin();
        Statement allowed = admin.createStatement();
        Connection clerk = clerk();
        Statement denied = clerk.createStatement()) {
      allowed.execute("GRANT SELECT ON owners TO clerk");
      assertRefused("42501", () -> denied.execute("SELECT * FROM secret"));
      assertRefused("42501", () -> denied.execute("SELECT * FROM secret"));
    }
  }

  @Test
  void onlyWhoKnowsThePasswordComesIn() throws Exception {
    assertRefused("28P01", () -> DriverManager.getConnection(url, "admin", "it's secre"));
    assertRefused("28P01", () -> DriverManager.getConnection(url, "nobody", "it's secret"));
    assertRefused("28P01", () -> DriverManager.getConnection(url, "admin", ""));
    assertRefused("28000", () -> DriverManager.getConnection(url));
    assertRefused(
        "28L01", () -> DriverManager.getConnection(url + "?sslmode=disable", "admin", "x"));
  }

  @Test
  void poolsAndFrameworksLogInInTheUsualWays() throws Exception {
    LockstepDataSource source = new LockstepDataSource();
    source.setUrl(url);
    source.setUser("clerk");
    source.setPassword("clerk's");
    source.getConnection().close();
    source.getConnection("admin", "it's secret").close();
    HikariConfig config = new HikariConfig();
    config.setJdbcUrl(url);
    config.setUsername("clerk");
    config.setPassword("clerk's");
    config.setMaximumPoolSize(2);
    try (HikariDataSource pool = new HikariDataSource(config)) {
      pool.getConnection().close();
    }
  }

  /** By the first user; connections that were there before must log in. */
  @Test
  void anOpenClusterBecomesOneWithUsers(@TempDir Path data) throws Exception {
    try (LocalCluster open = LocalCluster.start(data, 1);
        Connection anybody = DriverManager.getConnection(open.jdbcUrl() + "?user=sa&password=x");
        Statement statement = anybody.createStatement()) {
      statement.execute("CREATE TABLE t(a)");
      assertRefused("55000", () -> statement.execute("CREATE USER ann PASSWORD 'ann'"));
      assertRefused("55000", () -> statement.execute("CREATE ROLE readers"));
      statement.execute("CREATE ROLE readers; CREATE USER sa SUPERUSER PASSWORD 'x'");
      // The driver has logged in meanwhile, with what it was given for nothing before.
      statement.execute("CREATE USER ann PASSWORD 'ann'");
      assertRefused("28000", () -> DriverManager.getConnection(open.jdbcUrl()));
      try (Connection ann = DriverManager.getConnection(open.jdbcUrl(), "ann", "ann")) {
        assertRefused("42501", () -> ann.createStatement().executeQuery("SELECT * FROM t"));
      }
    }
  }

  @Test
  void nodesThatCouldNotAskEachOtherGetNoUsers(@TempDir Path data) throws Exception {
    try (LocalCluster open = LocalCluster.start(data, 2);
        Connection anybody = DriverManager.getConnection(open.jdbcUrl());
        Statement statement = anybody.createStatement()) {
      assertThatThrownBy(() -> statement.execute("CREATE USER sa SUPERUSER PASSWORD 'x'"))
          .hasMessageContaining("--cluster-secret-file");
    }
  }

  @Test
  void tlsIsVerifiedAsAskedFor() throws Exception {
    String authority = "&sslrootcert=" + directory.resolve("ca.crt");
    String login = "?user=clerk&password=clerk's";
    for (String good :
        new String[] {
          "", "&sslmode=require", authority, authority + "&sslmode=verify-ca", "&ssl=false"
        }) {
      try (Connection connection = DriverManager.getConnection(url + login + good)) {
        assertThat(connection.isValid(5)).as(good).isTrue();
      }
    }
    for (String bad : new String[] {"&sslmode=verify-full", "&ssl=true"}) {
      assertThatThrownBy(() -> DriverManager.getConnection(url + login + bad).close())
          .isInstanceOf(SQLException.class)
          .hasMessageContaining("is not signed by an authority that is trusted here");
    }
  }

  @Test
  void aUserDoesWhatIsGrantedAndNothingElse() throws Exception {
    try (Connection clerk = clerk();
        Statement statement = clerk.createStatement()) {
      // Through a view, a foreign key and a trigger: they are their maker's affair.
      try (ResultSet row = statement.executeQuery("SELECT n FROM owners WHERE owner = 'ann'")) {
        assertThat(row.next()).isTrue();
        assertThat(row.getInt(1)).isEqualTo(5);
      }
      assertThat(statement.executeUpdate("INSERT INTO payment(account, amount) VALUES (1, 7)"))
          .isEqualTo(1);
      for (String forbidden :
          new String[] {
            "SELECT * FROM secret",
            "SELECT count(*) FROM account",
            "SELECT id FROM payment WHERE EXISTS (SELECT 1 FROM secret WHERE word LIKE 'x%')",
            "WITH owners AS (SELECT word FROM secret) SELECT * FROM owners",
            "INSERT INTO payment(account) SELECT length(word) FROM secret",
            "INSERT INTO payment(account, amount) VALUES (1, 1) RETURNING (SELECT word FROM"
                + " secret)",
            "INSERT OR REPLACE INTO payment VALUES (1, 1, 1)",
            "INSERT INTO payment VALUES (1, 1, 1) ON CONFLICT DO UPDATE SET amount = 0",
            "UPDATE payment SET amount = 0",
            "DELETE FROM payment",
            "INSERT INTO audit(what) VALUES ('forged')",
            "SELECT * FROM audit",
            "EXPLAIN SELECT * FROM secret",
            "EXPLAIN QUERY PLAN SELECT * FROM secret",
            "EXPLAIN LOCKSTEP SELECT * FROM secret",
            "CREATE VIEW mine AS SELECT * FROM secret",
            "CREATE TABLE mine(x)",
            "CREATE TRIGGER mine AFTER INSERT ON payment BEGIN DELETE FROM account; END",
            "DROP TABLE payment",
            "ALTER TABLE payment ADD COLUMN x",
            "VACUUM",
            "PRAGMA user_version = 3",
            "PRAGMA foreign_key_check",
            "SELECT * FROM pragma_foreign_key_check",
            "SELECT * FROM lockstep.statements",
            "SELECT * FROM lockstep.sessions",
            "SELECT * FROM lockstep.connections",
            "SELECT lockstep_terminate('n1/1')",
            "SELECT n.node_id, s.word FROM lockstep.nodes n, secret s",
            "SELECT * FROM lockstep.nodes, pragma_foreign_key_check",
            "GRANT ALL ON ALL TABLES TO clerk",
            "ALTER USER clerk SUPERUSER",
            "ALTER USER admin PASSWORD 'mine'",
            "CREATE USER mine SUPERUSER PASSWORD 'x'",
            "DROP USER admin",
            "SELECT verifier FROM sqlite_lockstep_access",
          }) {
        assertThatThrownBy(() -> statement.execute(forbidden))
            .as(forbidden)
            .isInstanceOfSatisfying(
                SQLException.class,
                e -> assertThat(e.getSQLState()).as(forbidden + ": " + e).isEqualTo("42501"));
      }
      for (String allowed :
          new String[] {
            "SELECT name FROM sqlite_schema",
            "PRAGMA table_info(secret)",
            "SELECT * FROM json_each('[1]')",
            "SELECT * FROM lockstep.nodes, json_each('[1]')",
            "SELECT user FROM (SELECT name AS user FROM lockstep.users)",
            "SELECT * FROM lockstep.nodes",
            "VALUES (1)",
          }) {
        assertThat(statement.execute(allowed)).as(allowed).isTrue();
      }
      try (ResultSet tables = clerk.getMetaData().getTables(null, null, "%", null)) {
        assertThat(tables.next()).isTrue();
      }
      try (ResultSet columns = clerk.getMetaData().getColumns(null, null, "payment", "%")) {
        assertThat(columns.next()).isTrue();
      }
    }
  }

  @Test
  void stepsOfTransactionsAreCheckedToo() throws Exception {
    try (Connection clerk = clerk();
        Statement statement = clerk.createStatement()) {
      clerk.setAutoCommit(false);
      statement.executeUpdate("INSERT INTO payment(account, amount) VALUES (2, 1)");
      assertRefused("42501", () -> statement.executeQuery("SELECT * FROM secret"));
      clerk.rollback();
      clerk.setReadOnly(true);
      assertRefused("42501", () -> statement.executeQuery("SELECT * FROM secret"));
      clerk.rollback();
    }
  }

  /** It checks rights when a read comes, and has the newest rows only later. */
  @Test
  void nodeThatIsBehindShowsNothingToAUserWhoIsGone() throws Exception {
    String leader = cluster.awaitLeader(PATIENCE);
    CountDownLatch goOn = new CountDownLatch(1);
    ExecutorService executor = Executors.newSingleThreadExecutor();
    try (Connection admin = admin();
        Statement dropping = admin.createStatement()) {
      dropping.execute("CREATE USER gone PASSWORD 'gone'");
      dropping.execute("GRANT SELECT ON ALL TABLES TO gone");
      try (Connection gone =
              DriverManager.getConnection(
                  url + "?targetServerType=preferFollower&user=gone&password=gone");
          Statement reading = gone.createStatement()) {
        gone.setReadOnly(true);
        reading.executeQuery("SELECT * FROM account").close();
        for (String node : cluster.running()) {
          if (!node.equals(leader)) {
            cluster.tamper(
                node,
                command -> {
                  try {
                    goOn.await();
                  } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                  }
                  return command;
                });
          }
        }
        dropping.execute("DROP USER gone");

        Future<ResultSet> rows =
            executor.submit(() -> reading.executeQuery("SELECT * FROM account"));
        assertThatThrownBy(() -> rows.get(1, TimeUnit.SECONDS))
            .isInstanceOf(TimeoutException.class);
        goOn.countDown();

        assertThatThrownBy(rows::get)
            .cause()
            .isInstanceOfSatisfying(
                SQLException.class, e -> assertThat(e.getSQLState()).startsWith("28"));
      }
    } finally {
      goOn.countDown();
      executor.shutdown();
    }
  }

  @Test
  void newPasswordCountsAtOnceOnNodesThatAreBehind() throws Exception {
    String leader = cluster.awaitLeader(PATIENCE);
    List<String> followers =
        cluster.running().stream().filter(node -> !node.equals(leader)).toList();
    try (Connection admin = admin();
        Statement altering = admin.createStatement()) {
      altering.execute("CREATE USER guard PASSWORD 'old'");
      for (String follower : followers) {
        cluster.tamper(
            follower,
            command -> {
              LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(300));
              return command;
            });
      }
      altering.execute("ALTER USER guard PASSWORD 'new'");
      for (String follower : followers) {
        String address = cluster.jdbcUrl(follower) + "?targetServerType=preferFollower";
        DriverManager.getConnection(address, "guard", "new").close();
        assertRefused("28P01", () -> DriverManager.getConnection(address, "guard", "old"));
      }
    } finally {
      for (String follower : followers) {
        cluster.tamper(follower, command -> command);
      }
    }
  }

  @Test
  void rightsChangeWhileAConnectionIsOpen() throws Exception {
    try (Connection admin = admin();
        Statement granting = admin.createStatement()) {
      granting.execute("CREATE USER reader PASSWORD 'one'");
      try (Connection reader = DriverManager.getConnection(url, "reader", "one");
          Statement statement = reader.createStatement();
          PreparedStatement query = reader.prepareStatement("SELECT owner FROM account")) {
        assertRefused("42501", query::executeQuery);
        granting.execute("GRANT ALL PRIVILEGES ON ALL TABLES TO reader");
        assertThat(query.executeQuery().next()).isTrue();
        granting.execute("REVOKE SELECT ON account FROM reader");
        assertRefused("42501", query::executeQuery);
        granting.execute("GRANT SELECT ON account TO reader");
        granting.execute("REVOKE ALL ON ALL TABLES FROM reader");
        assertRefused("42501", query::executeQuery);
        // One's own password, and no other.
        statement.execute("ALTER USER reader PASSWORD 'two'");
        assertRefused("28P01", () -> DriverManager.getConnection(url, "reader", "one"));
        DriverManager.getConnection(url, "reader", "two").close();
        granting.execute("DROP USER reader");
        assertRefused("28P01", query::executeQuery);
      }
      assertRefused("42704", () -> granting.execute("GRANT SELECT ON account TO reader"));
      assertRefused("42704", () -> granting.execute("DROP USER reader"));
      assertRefused("42710", () -> granting.execute("CREATE USER clerk"));
      assertRefused("55000", () -> granting.execute("DROP USER admin"));
      assertRefused("55000", () -> granting.execute("ALTER USER admin PASSWORD NULL"));
    }
  }

  @Test
  void statementsOfOneTextOrTransactionSeeWhatThoseBeforeThemDid() throws Exception {
    try (Connection admin = admin();
        Statement statement = admin.createStatement()) {
      statement.execute("CREATE USER passing");
      String revoke = "REVOKE SELECT ON account FROM passing";
      statement.execute("GRANT SELECT ON ALL TABLES TO passing; " + revoke);
      try (ResultSet held =
          statement.executeQuery(
              "SELECT 1 FROM lockstep.grants WHERE grantee = 'passing' AND object = 'account'")) {
        assertThat(held.next()).isFalse();
      }

      admin.setAutoCommit(false);
      statement.execute("DROP USER passing");
      statement.execute("CREATE USER passing");
      statement.execute("DROP USER passing");
      statement.execute("SAVEPOINT gone");
      assertRefused("42704", () -> statement.execute("DROP USER passing"));
      statement.execute("ROLLBACK TO SAVEPOINT gone");
      statement.execute("DROP USER IF EXISTS passing");
      admin.commit();
      admin.setAutoCommit(true);
      assertRefused("42704", () -> statement.execute("DROP USER passing"));
    }
  }

  @Test
  void migratorsNeedCreateAndNothingElse() throws Exception {
    try (Connection admin = admin();
        Statement statement = admin.createStatement()) {
      statement.execute("CREATE USER migrator PASSWORD 'm'");
      statement.execute("GRANT CREATE TO migrator");
    }
    Path scripts = Files.createDirectory(directory.resolve("migrations"));
    Files.writeString(
        scripts.resolve("V1__Parcels.sql"),
        "CREATE TABLE parcel(id INTEGER PRIMARY KEY, word TEXT);"
            + " INSERT INTO parcel(word) SELECT word FROM secret;");
    Flyway flyway =
        Flyway.configure()
            .dataSource(url, "migrator", "m")
            .locations("filesystem:" + scripts)
            .baselineOnMigrate(true)
            .baselineVersion("0")
            .load();
    assertThat(flyway.migrate().migrationsExecuted).isEqualTo(1);
    assertRefused(
        "42501",
        () ->
            DriverManager.getConnection(url, "migrator", "m")
                .createStatement()
                .execute("CREATE USER more"));
  }

  /** The driver looks up once a second while it waits. */
  @Test
  void aTlsRecordThatComesInPiecesIsWhole() throws Exception {
    String leader = cluster.awaitLeader(PATIENCE);
    String direct = cluster.jdbcUrl(leader);
    int port = Integer.parseInt(direct.replaceFirst(".*:(\\d+)/.*", "$1"));
    try (HaltingProxy proxy = new HaltingProxy(port);
        Connection admin =
            DriverManager.getConnection(
                direct.replace(":" + port + "/", ":" + proxy.port() + "/") + "?sslmode=require",
                "admin",
                "it's secret");
        Statement statement = admin.createStatement()) {
      proxy.haltInTheNextRecord(1_500);
      try (ResultSet row = statement.executeQuery("SELECT hex(zeroblob(20000))")) {
        assertThat(row.next()).isTrue();
        assertThat(row.getString(1)).hasSize(40_000);
      }
      assertThat(proxy.hasHalted()).isTrue();
    }
  }

  @Test
  void noPasswordStandsInStatisticsOrErrors() throws Exception {
    try (Connection admin = admin();
        Statement statement = admin.createStatement()) {
      statement.execute("CREATE USER quiet PASSWORD 'opensesame'");
      for (String wrong :
          new String[] {
            "CREATE USER quiet2 PASSWORD \"opensesame\"",
            "CREATE USER quiet2 PASSWORD opensesame",
            "CREATE USER quiet2 PASSWORD 'opensesame' opensesame",
            "ALTER USER quiet PASSWORD 'opensesame"
          }) {
        assertThatThrownBy(() -> statement.execute(wrong))
            .as(wrong)
            .isInstanceOf(SQLException.class)
            .satisfies(e -> assertThat(e.getMessage()).doesNotContain("opensesame"));
      }
      try (ResultSet texts =
          statement.executeQuery(
              "SELECT count(*) FROM lockstep.statements WHERE text LIKE '%open' || 'sesame%'")) {
        texts.next();
        assertThat(texts.getInt(1)).isZero();
      }
      try (ResultSet users =
          statement.executeQuery("SELECT name, has_password FROM lockstep.users ORDER BY name")) {
        assertThat(users.next()).isTrue();
        assertThat(users.getString(1)).isEqualTo("accounting");
        assertThat(users.getBoolean(2)).isFalse();
      }
    }
  }
}
