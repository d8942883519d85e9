package dev.lockstep.testkit.migrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.testkit.LocalCluster;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import liquibase.CatalogAndSchema;
import liquibase.Contexts;
import liquibase.LabelExpression;
import liquibase.Liquibase;
import liquibase.Scope;
import liquibase.change.Change;
import liquibase.changelog.ChangeSet;
import liquibase.changelog.DatabaseChangeLog;
import liquibase.changelog.FastCheckService;
import liquibase.changelog.visitor.AbstractChangeExecListener;
import liquibase.database.Database;
import liquibase.database.core.PostgresDatabase;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.LiquibaseException;
import liquibase.exception.LockException;
import liquibase.lockservice.LockService;
import liquibase.lockservice.LockServiceFactory;
import liquibase.resource.ClassLoaderResourceAccessor;
import liquibase.snapshot.DatabaseSnapshot;
import liquibase.snapshot.SnapshotControl;
import liquibase.snapshot.SnapshotGeneratorFactory;
import liquibase.structure.core.Column;
import liquibase.structure.core.ForeignKey;
import liquibase.structure.core.Index;
import liquibase.structure.core.Table;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Liquibase on three real nodes. */
@Tag("liquibase")
@Tag("slow")
final class LiquibaseIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final List<String> CHANGE_SETS = List.of("tables", "city", "rows");

  @TempDir private static Path directory;

  private static LocalCluster nodes;

  @BeforeAll
  static void startNodes() throws Exception {
    nodes = LocalCluster.start(directory, 3);
    nodes.awaitLeader(PATIENCE);
  }

  @AfterAll
  static void stopNodes() {
    nodes.close();
  }

  @BeforeEach
  void beginWithNothing() throws Exception {
    try (Connection connection = connect();
        Liquibase liquibase = on(connection)) {
      liquibase.dropAll();
    }
    forgetWhatIsUpToDate();
  }

  /** Clears Liquibase's cache of which databases are up to date, which it keeps by URL. */
  private static void forgetWhatIsUpToDate() {
    Scope.getCurrentScope().getSingleton(FastCheckService.class).clearCache();
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection(nodes.jdbcUrl());
  }

  private void update() throws Exception {
    try (Liquibase liquibase = on(connect())) {
      liquibase.update();
    }
  }

  /** Liquibase on a connection, which is closed with it. */
  private static Liquibase on(Connection connection) throws LiquibaseException {
    return new Liquibase(
        "liquibase/changelog.xml",
        new ClassLoaderResourceAccessor(),
        new JdbcConnection(connection));
  }

  private List<String> strings(String sql) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      List<String> strings = new ArrayList<>();
      while (rows.next()) {
        strings.add(rows.getString(1));
      }
      return strings;
    }
  }

  private List<String> executed() throws SQLException {
    return strings("SELECT id FROM DATABASECHANGELOG ORDER BY orderexecuted");
  }

  @Test
  void aSecondUpdateFindsWhatTheFirstDid() throws Exception {
    update();
    assertThat(executed()).isEqualTo(CHANGE_SETS);

    forgetWhatIsUpToDate();
    update();
    assertThat(executed()).isEqualTo(CHANGE_SETS);
    assertThat(strings("SELECT name FROM customer")).containsExactly("Bob");
  }

  @Test
  void oneChangeSetIsRolledBackAndAppliedAgain() throws Exception {
    update();
    try (Connection connection = connect();
        Liquibase liquibase = on(connection)) {
      liquibase.rollback(1, "");
      assertThat(executed()).containsExactly("tables", "city");
      assertThat(strings("SELECT name FROM customer")).isEmpty();
    }
    forgetWhatIsUpToDate();
    update();
    assertThat(executed()).isEqualTo(CHANGE_SETS);
    assertThat(strings("SELECT name FROM customer")).containsExactly("Bob");
  }

  @Test
  void aTagIsWhatARollbackGoesBackTo() throws Exception {
    try (Connection connection = connect();
        Liquibase liquibase = on(connection)) {
      liquibase.update(2, "");
      liquibase.tag("before rows");
      assertThat(liquibase.tagExists("before rows")).isTrue();
      assertThat(liquibase.tagExists("other")).isFalse();
      update();
      liquibase.rollback("before rows", "");
      assertThat(executed()).containsExactly("tables", "city");
      assertThat(strings("SELECT name FROM customer")).isEmpty();
    }
  }

  @Test
  void theStatusNamesWhatIsToDo() throws Exception {
    try (Connection connection = connect();
        Liquibase liquibase = on(connection)) {
      StringWriter sql = new StringWriter();
      liquibase.update(1, "", sql);
      assertThat(sql.toString()).contains("CREATE TABLE public.customer ");
      assertThat(strings("SELECT name FROM sqlite_schema WHERE name = 'customer'")).isEmpty();
      liquibase.update(1, "");
      assertThat(liquibase.listUnrunChangeSets(new Contexts(), new LabelExpression()))
          .extracting(ChangeSet::getId)
          .containsExactly("city", "rows");
      StringWriter status = new StringWriter();
      liquibase.reportStatus(true, new Contexts(), status);
      assertThat(status.toString()).contains("2 changesets have not been applied");
      assertThat(executed()).containsExactly("tables");
    }
  }

  /** The leader is lost between two changes of one change set, which is one transaction. */
  @Test
  void anUpdateGoesOnOverTheLossOfALeader() throws Exception {
    List<String> killed = new ArrayList<>();
    try (Connection connection = connect();
        Liquibase liquibase = on(connection)) {
      liquibase.setChangeExecListener(
          new AbstractChangeExecListener() {
            @Override
            public void ran(
                Change change, ChangeSet changeSet, DatabaseChangeLog changes, Database database) {
              if (killed.size() < 2 && changeSet.getChanges().indexOf(change) == 0) {
                killed.add(changeSet.getId());
                replaceLeader();
              }
            }
          });
      liquibase.update();
    }
    assertThat(killed).containsExactly("tables", "city");
    assertThat(executed()).isEqualTo(CHANGE_SETS);
    assertThat(strings("SELECT name FROM customer")).containsExactly("Bob");
  }

  /** Kills the leader, and restarts it once another node leads. */
  private void replaceLeader() {
    String leader = nodes.awaitLeader(PATIENCE);
    nodes.kill(leader);
    nodes.awaitLeader(PATIENCE);
    try {
      nodes.start(leader);
    } catch (NodeStartException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void aSnapshotOfTheDatabaseHasItsTablesColumnsIndexesAndKeys() throws Exception {
    update();
    try (Connection connection = connect();
        Liquibase liquibase = on(connection)) {
      Database database = liquibase.getDatabase();
      assertThat(database).isExactlyInstanceOf(PostgresDatabase.class);
      DatabaseSnapshot snapshot =
          SnapshotGeneratorFactory.getInstance()
              .createSnapshot(CatalogAndSchema.DEFAULT, database, new SnapshotControl(database));
      assertThat(snapshot.get(Table.class))
          .extracting(Table::getName)
          .containsExactlyInAnyOrder(
              "customer", "invoice", "databasechangelog", "databasechangeloglock");
      assertThat(snapshot.get(Table.class))
          .filteredOn(table -> !database.isLiquibaseObject(table))
          .extracting(Table::getName)
          .containsExactlyInAnyOrder("customer", "invoice");
      assertThat(snapshot.get(Column.class))
          .extracting(Column::getName)
          .contains("since", "city", "customer_id");
      assertThat(snapshot.get(Index.class)).extracting(Index::getName).contains("customer_city");
      assertThat(snapshot.get(ForeignKey.class))
          .extracting(ForeignKey::getName)
          .containsExactly("invoice_customer");
    }
  }

  @Test
  void everythingCanBeDroppedAndMadeAgain() throws Exception {
    update();
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE VIEW names AS SELECT name FROM customer");
      statement.execute(
          """
          CREATE TABLE z (c INT, d INT PRIMARY KEY);
          CREATE TABLE "a b" (c INT PRIMARY KEY REFERENCES z);
          ALTER TABLE z ADD FOREIGN KEY (c) REFERENCES "a b"
          """);
      statement.execute("INSERT INTO invoice(customer_id) VALUES (1)");
    }
    try (Connection connection = connect();
        Liquibase liquibase = on(connection)) {
      liquibase.dropAll();
    }
    assertThat(strings("SELECT name FROM sqlite_schema WHERE name NOT LIKE 'sqlite%'")).isEmpty();
    forgetWhatIsUpToDate();
    update();
    assertThat(executed()).isEqualTo(CHANGE_SETS);
  }

  @Test
  void lockOfADeadMigratorOutlastsALeaderUntilItIsReleased() throws Exception {
    try (Liquibase other = on(connect())) {
      LockService waiting = LockServiceFactory.getInstance().getLockService(other.getDatabase());
      try (Connection dying = connect()) {
        LockService held = LockServiceFactory.getInstance().getLockService(on(dying).getDatabase());
        held.waitForLock();
        assertThat(held.hasChangeLogLock()).isTrue();
        assertThat(held.listLocks()).hasSize(1);
        assertThat(waiting.acquireLock()).isFalse();
      }
      replaceLeader();
      assertThat(waiting.listLocks()).hasSize(1);
      waiting.setChangeLogLockWaitTime(0);
      assertThatThrownBy(waiting::waitForLock).isInstanceOf(LockException.class);

      other.forceReleaseLocks();
    }
    update();
    assertThat(executed()).isEqualTo(CHANGE_SETS);
    assertThat(strings("SELECT id FROM databasechangeloglock WHERE locked")).isEmpty();
  }
}
