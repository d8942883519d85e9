package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Isolation;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.execute.TransactionLimits;
import dev.lockstep.server.transaction.state.SchemaChange;
import dev.lockstep.server.transaction.state.TransactionMode;
import dev.lockstep.server.transaction.state.TransactionStart;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A transaction that has written stays short while other clients change the schema. */
final class JobBesideDefinitionsTest extends TransactionFixture {
  /** Enough steps that READ COMMITTED leaves their validation to the commit. */
  private static final int LINES = 200;

  private static final String ADD_LINE = "INSERT INTO report VALUES (?, 0)";
  private static final String REBUILD =
      "CREATE TABLE copy (name TEXT PRIMARY KEY, spare, n);"
          + "INSERT INTO copy SELECT * FROM stock ORDER BY name DESC;"
          + "DROP TABLE stock; ALTER TABLE copy RENAME TO stock";

  @BeforeEach
  void createTables() {
    given(
        "CREATE TABLE report (line INTEGER PRIMARY KEY, n)",
        "CREATE TABLE small (id INTEGER PRIMARY KEY, n)",
        "CREATE TABLE stock (name TEXT PRIMARY KEY, spare, n)",
        "CREATE TABLE audit (n)",
        "CREATE VIEW chosen AS SELECT n FROM small",
        "CREATE VIEW shown AS SELECT n FROM chosen",
        "INSERT INTO small VALUES (1, 0), (2, 0)",
        "INSERT INTO stock VALUES ('a', 0, 0), ('b', 0, 0)");
  }

  private TestTransaction beginAt(SessionId session, Isolation isolation) {
    return cluster.begin(
        new TransactionStart(
            session,
            cluster.clockMillis,
            1,
            TransactionMode.QUEUED,
            true,
            TransactionLimits.DEFAULT,
            isolation,
            /* certifiesQueries= */ isolation == Isolation.SERIALIZABLE));
  }

  private TestTransaction job(Isolation isolation) throws Exception {
    TestTransaction job = beginAt(alice, isolation);
    for (long line = 1; line <= LINES; line++) {
      job.step(ADD_LINE, line);
    }
    return job;
  }

  private void define(String script) {
    given(script.split("; ?(?! ?END)"));
  }

  /** Fails if the small transaction has to wait. */
  private void commitSmallWrite() throws Exception {
    commit(begin(bob, "UPDATE small SET n = n + 1 WHERE id = 1"));
  }

  @ParameterizedTest
  @EnumSource(Isolation.class)
  void jobOutlastsRepeatedUnrelatedDefinitions(Isolation isolation) throws Exception {
    TestTransaction job = beginAt(alice, isolation);
    for (long line = 1; line <= 2_000; line++) {
      job.step(ADD_LINE, line);
      if (line % 400 == 200) {
        given("ALTER TABLE audit ADD COLUMN c" + line, "CREATE TABLE t" + line + " (n)");
      } else if (line % 100 == 1) {
        commitSmallWrite();
      }
    }

    assertThat(job.provisional.isLong()).isFalse();
    if (isolation == Isolation.READ_COMMITTED) {
      assertThat(cluster.counter("replayedSteps")).isZero();
    }
    commit(job);
    assertThat(stored("SELECT count(*) FROM report")).containsExactly("2000");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE INDEX by_n ON stock (n)",
        "ALTER TABLE stock ADD COLUMN note",
        "ALTER TABLE stock DROP COLUMN spare",
        REBUILD
      })
  void jobSeesItsWriteAfterADefinitionOfItsTable(String definition) throws Exception {
    TestTransaction job = job(Isolation.READ_COMMITTED);
    job.step("UPDATE stock SET n = 7 WHERE name = 'a'");
    define(definition);

    assertThat(rowsOf(job.step("SELECT name FROM stock WHERE n = 7"))).containsExactly("a");
    commitSmallWrite();
    assertThat(job.provisional.isLong()).isFalse();
    commit(job);
    assertThat(stored("SELECT n FROM stock ORDER BY name")).containsExactly("7", "0");
  }

  @ParameterizedTest
  @EnumSource(Isolation.class)
  void jobSeesWhatANewTriggerAddsToItsWrite(Isolation isolation) throws Exception {
    TestTransaction job = job(isolation);
    job.step("UPDATE stock SET n = 7 WHERE name = 'a'");
    define("CREATE TRIGGER log AFTER UPDATE ON stock BEGIN INSERT INTO audit VALUES (new.n); END");

    assertThat(rowsOf(job.step("SELECT n FROM audit"))).containsExactly("7");
    assertThat(job.provisional.isLong()).isFalse();
    commit(job);
  }

  @Test
  void jobSeesItsDeleteCascadeToANewTable() throws Exception {
    TestTransaction job = job(Isolation.READ_COMMITTED);
    job.step("DELETE FROM small WHERE id = 2");
    given("CREATE TABLE child (id REFERENCES \"Small\" ON DELETE CASCADE)");
    given("CREATE TABLE other (n)", "INSERT INTO child VALUES (1), (2)");

    assertThat(rowsOf(job.step("SELECT id FROM child"))).containsExactly("1");
  }

  @Test
  void writeThroughAViewKeepsItsRowsWhenTheViewIsReplaced() throws Exception {
    TestTransaction job = job(Isolation.READ_COMMITTED);
    job.step("UPDATE stock SET n = 7 WHERE name = 'a'");
    job.step("INSERT INTO audit SELECT max(n) FROM shown");
    define("DROP VIEW chosen; CREATE VIEW chosen AS SELECT n FROM stock");

    assertThat(rowsOf(job.step("SELECT n FROM audit"))).containsExactly("0");
    commit(job);
    assertThat(stored("SELECT n FROM audit")).containsExactly("0");
  }

  @Test
  void scriptThroughAReplacedViewNeedsTheWritesOfItsNewTable() throws Exception {
    TestTransaction job = job(Isolation.READ_COMMITTED);
    job.provisional.statements().claimTablesIn("audit");
    job.step("UPDATE stock SET n = 7 WHERE name = 'a'");
    job.step("INSERT INTO audit SELECT max(n) FROM shown");
    define("DROP VIEW chosen; CREATE VIEW chosen AS SELECT n FROM stock");

    assertThat(rowsOf(job.step("SELECT n FROM audit"))).containsExactly("7");
    commit(job);
    assertThat(stored("SELECT n FROM audit")).containsExactly("7");
  }

  @ParameterizedTest
  @ValueSource(strings = {"CREATE INDEX by_n ON stock (n)", "ALTER TABLE stock ADD COLUMN note"})
  void rowLocksOutlastAnAddition(String definition) throws Exception {
    TestTransaction job = job(Isolation.READ_COMMITTED);
    job.step("UPDATE stock SET n = n + 1 WHERE name = 'a'");
    job.step("SELECT sum(n) FROM small");
    define(definition);
    job.step(ADD_LINE, LINES + 1L);
    commitSmallWrite();

    TestTransaction other = beginAt(carol, Isolation.READ_COMMITTED);
    other.send("UPDATE stock SET n = n + 1 WHERE name = 'b'");
    // After a new index, the job's range locks cover the table, until its pause revokes them.
    cluster.pass(5_000);
    assertThat(countOf(other.answer())).isEqualTo(1);
    other.send("UPDATE stock SET n = n + 1 WHERE name = 'a'");
    cluster.pass(1_000);
    assertThat(other.waits()).isTrue();
    commit(job);
  }

  /** The query shows that the locks count as broken, because only then is it certified. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ALTER TABLE stock DROP COLUMN spare",
        "ALTER TABLE stock RENAME TO old; CREATE TABLE stock (name TEXT PRIMARY KEY, spare, n);"
            + "INSERT INTO stock SELECT * FROM old",
        REBUILD
      })
  void definitionThatRenamesRowsBreaksTheirLocks(String definition) throws Exception {
    TestTransaction job = job(Isolation.READ_COMMITTED);
    job.step("UPDATE stock SET n = n + 1 WHERE name = 'a'");
    job.step("SELECT sum(n) FROM small");
    define(definition);
    commitSmallWrite();

    assertLost("40001", job::commit);
    assertThat(job.provisional.schema().partInConflict()).isEqualTo(SchemaChange.POSSIBLE_CAUSE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"DROP TABLE report", "CREATE UNIQUE INDEX by_n ON report (n)"})
  void definitionThatInvalidatesAWriteIsNamed(String definition) throws Exception {
    TestTransaction job = job(Isolation.READ_COMMITTED);
    define(definition);

    assertLost("40001", () -> commitUntilDecided(job));
    assertThat(job.provisional.schema().partInConflict()).isEqualTo(SchemaChange.POSSIBLE_CAUSE);
  }
}
