package dev.lockstep.testkit.mode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.LocalCluster;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Another client's DDL outdates what the standard mode has translated for a transaction. */
@Tag("slow")
final class ChangedTypeIT {
  private static final String NARROW = "ALTER TABLE t ALTER COLUMN v TYPE DECIMAL(10,1)";
  private static final String WIDEN = "ALTER TABLE t ALTER COLUMN v TYPE DECIMAL(10,4)";
  private static LocalCluster cluster;
  private TypedSession transaction;
  private TypedSession other;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    cluster = LocalCluster.start(directory, 1);
    cluster.awaitLeader(Duration.ofMinutes(5));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void connect() throws SQLException {
    other = TypedSession.open(cluster.jdbcUrl());
    other.run("CREATE TABLE t (id INT PRIMARY KEY, v DECIMAL(10,2)); CREATE TABLE log (v REAL)");
    other.run("INSERT INTO t VALUES (1, 1.23)");
    transaction = TypedSession.open(cluster.jdbcUrl() + "?isolation=serializable&autosave=always");
    transaction.connection().setAutoCommit(false);
  }

  @AfterEach
  void disconnect() throws SQLException {
    transaction.close();
    other.run("DROP TABLE log; DROP TABLE t");
    other.close();
  }

  @Test
  void oldSnapshotIsNotReadWithNewTypes() throws SQLException {
    transaction.run("SELECT v FROM t");
    other.run(NARROW);

    transaction.assertRefused("40001", "SELECT v + v FROM t");
  }

  @Test
  void readerMovesToNewTypesIfItsResultsHold() throws SQLException {
    transaction.run("SELECT count(*) FROM log");
    other.run(NARROW);

    assertThat(transaction.run("SELECT v + v FROM t")).containsExactly("2.4");
    transaction.connection().commit();
  }

  @Test
  void roundingForTheOldTypeHidesNoChange() throws SQLException {
    transaction.run("SELECT sum(v) FROM t");
    other.run(WIDEN + "; UPDATE t SET v = 1.234");

    transaction.assertRefused("40001", "INSERT INTO log VALUES (1)");
  }

  @Test
  void definitionsThatKeepTheTypesAbortNothing() throws SQLException {
    transaction.run("SELECT sum(v * 2) FROM t WHERE v > ?", 1);
    other.run("ALTER TABLE t ADD note TEXT");

    assertThat(transaction.run("SELECT v + v FROM t")).containsExactly("2.46");
    transaction.run("INSERT INTO log VALUES (1)");
    transaction.connection().commit();
  }

  @Test
  void typeIsNotChangedUnderANewTrigger() throws SQLException {
    transaction.run(WIDEN);
    other.run("CREATE TRIGGER c AFTER INSERT ON log BEGIN INSERT INTO t VALUES (2, new.v); END");

    TypedSession.assertFails("40001", transaction.connection()::commit);
  }

  @Test
  void mergeDoesNotMissANewTrigger() throws SQLException {
    transaction.run(
        "MERGE INTO t USING (SELECT 1 AS id) s ON t.id = s.id WHEN MATCHED THEN UPDATE SET v = 2"
            + " WHEN NOT MATCHED THEN INSERT VALUES (s.id, 3)");
    other.run("CREATE TRIGGER c BEFORE INSERT ON t BEGIN INSERT INTO log VALUES (1); END");

    TypedSession.assertFails("40001", transaction.connection()::commit);
  }

  @Test
  void queryAfterOwnAnalyzeIsGuardedToo() throws SQLException {
    transaction.run("ANALYZE log");
    transaction.run("SELECT sum(v) FROM t");
    other.run(WIDEN + "; UPDATE t SET v = 1.234");

    transaction.assertRefused("40001", "SELECT sum(v) FROM t");
  }

  @Test
  void joinWithASystemTableIsNotReadWithNewTypes() throws SQLException {
    String join = "SELECT v + v FROM t, lockstep.transactions LIMIT 1";
    assertThat(transaction.run(join)).containsExactly("2.46");
    other.run(NARROW);

    transaction.assertRefused("40001", join);
  }

  @Test
  void oldSnapshotIsNotLabelledWithNewTypes() throws SQLException {
    other.run("ALTER TABLE t ADD made TIMESTAMP DEFAULT '2020-01-02 03:04:05'");
    transaction.run("SELECT max(made) FROM t");
    other.run("ALTER TABLE t ALTER COLUMN made TYPE DATE");

    transaction.assertRefused("40001", "SELECT max(made) FROM t");
  }

  @Test
  void newNotNullAbortsNothing() throws SQLException {
    transaction.run("SELECT id FROM t ORDER BY v");
    other.run("ALTER TABLE t ALTER COLUMN v SET NOT NULL");

    transaction.run("INSERT INTO log VALUES (1)");
    transaction.connection().commit();
    assertThat(other.run("SELECT count(*) FROM log")).containsExactly("1");
  }

  @Test
  void tableThatFts3CreatesByItselfOutdatesNothing() throws SQLException {
    other.run("CREATE VIRTUAL TABLE words USING fts3(a)");
    other.run("INSERT INTO words(words) VALUES ('merge=10,2')");

    other.run("INSERT INTO log VALUES (2)");

    assertThat(other.run("SELECT count(*) FROM log")).containsExactly("1");
  }

  @Test
  void newCollationHidesNoChange() throws SQLException {
    other.run("DROP TABLE t; CREATE TABLE t (s TEXT); INSERT INTO t VALUES ('Abc')");
    transaction.run("SELECT count(*) FROM t WHERE s LIKE 'a%'");
    other.run("DROP TABLE t; CREATE TABLE t (s TEXT COLLATE NOCASE); INSERT INTO t VALUES ('Abc')");

    transaction.assertRefused("40001", "INSERT INTO log VALUES (1)");
  }

  @Test
  void nameThatHasMovedToAnotherTableIsNotReadWithItsNewType() throws SQLException {
    other.run("ALTER TABLE t ADD p DECIMAL(10,4) DEFAULT 1.2345; INSERT INTO log VALUES (1)");
    transaction.run("SELECT p FROM t");
    other.run("ALTER TABLE log ADD p DECIMAL(10,2); ALTER TABLE t DROP p");

    transaction.assertRefused("40001", "SELECT sum(p * 100) FROM t, log");
  }

  @Test
  void ownChangeOfATypeIsNoConflict() throws SQLException {
    transaction.run(WIDEN + "; SELECT v FROM t");
    other.run("ANALYZE log");

    transaction.connection().commit();

    assertThat(other.run("SELECT v FROM t")).containsExactly("1.2300");
  }

  @Test
  void batchIsTranslatedForItsOwnDefinitions() throws SQLException {
    try (Statement batch = other.connection().createStatement()) {
      batch.addBatch("UPDATE t SET v = v / 7");
      batch.addBatch(WIDEN);
      batch.addBatch("UPDATE t SET v = v / 7");
      batch.executeBatch();
    }

    assertThat(other.run("SELECT v FROM t")).containsExactly("0.0257");
  }
}
