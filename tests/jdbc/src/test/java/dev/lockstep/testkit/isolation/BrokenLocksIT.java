package dev.lockstep.testkit.isolation;

import static dev.lockstep.testkit.isolation.Sql.outcome;
import static dev.lockstep.testkit.isolation.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.PausedClients;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a commit at READ COMMITTED certifies after all when its row locks are broken. */
@Tag("slow")
final class BrokenLocksIT extends RowLocksFixture {
  /** Begins a transaction that has locked the parent, found no child, and added one. */
  private Connection withOnlyChild() throws SQLException {
    Connection first = begin(PLAIN);
    run(first, TOUCH);
    assertThat(run(first, CHILDREN)).isEqualTo("0");
    run(first, CHILD);
    return first;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void serializableWriterThatPassesTheLockMakesItCertify(boolean autoCommit) throws SQLException {
    Connection first = withOnlyChild();
    Connection passer = autoCommit ? connect(SERIALIZABLE) : begin(SERIALIZABLE);

    run(passer, TOUCH + "; " + CHILD);
    if (!autoCommit) {
      passer.commit();
    }

    assertThat(outcome(first, "commit")).isEqualTo("40001");
    assertThat(run(auto, CHILDREN)).isEqualTo("1");
  }

  @Test
  void autocommitCallWaitsForTheRowOfItsForUpdate() throws Exception {
    Connection first = withOnlyChild();
    run(auto, "CALL book(2)");

    Future<String> call = waiting(auto, "CALL book(1)");
    first.commit();
    call.get();

    assertThat(run(auto, CHILDREN)).isEqualTo("1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void callWaitsForTheRowOfItsForShare(boolean autoCommit) throws Exception {
    Connection first = withOnlyChild();

    Future<String> call = waiting(autoCommit ? auto : begin(PLAIN), "CALL attach()");

    assertThat(outcome(first, "commit")).isEqualTo("ok");
    call.get();
  }

  @Test
  void forShareOfCallKeepsWritersWaiting() throws Exception {
    Connection caller = begin(PLAIN);
    run(caller, "CALL attach()");
    run(caller, "SELECT sum(priority) FROM job");

    run(auto, "UPDATE job SET priority = 6");

    Future<String> update = waiting(auto, "UPDATE item SET n = 0 WHERE id = 1");

    assertThat(outcome(caller, "commit")).isEqualTo("ok");
    assertThat(update.get()).isEqualTo("1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          serializable   | true  | CALL book(1)
          serializable   | false | CALL book(1)
          serializable   | false | SELECT 1 FROM item WHERE id = 1 FOR UPDATE; %s
          serializable   | false | SELECT 1 FROM item WHERE id = 1 FOR SHARE; %s
          read_committed | false | LOCK TABLE item; %s
          read_committed | true  | VACUUM; %s
          """)
  void whatDoesNotWaitForTheLockBreaksIt(String level, boolean autoCommit, String statements)
      throws SQLException {
    String url = level.equals("serializable") ? SERIALIZABLE : PLAIN;
    Connection passer = autoCommit ? connect(url) : begin(url);
    List<String> parts = List.of(statements.formatted(CHILD).split("; "));
    // A serializable FOR UPDATE would wait for the row, but keeps no writer from it.
    int early = autoCommit ? 0 : 1;
    for (String part : parts.subList(0, early)) {
      run(passer, part);
    }
    Connection first = begin(PLAIN);
    run(first, "UPDATE item SET n = 0 WHERE id = 1");
    run(first, CHILDREN);

    for (String part : parts.subList(early, parts.size())) {
      run(passer, part);
    }
    if (!autoCommit) {
      passer.commit();
    }

    assertThat(outcome(first, "commit")).isEqualTo("40001");
  }

  @ParameterizedTest
  @ValueSource(strings = {"LOCK TABLE item, job", "DO $$ BEGIN LOCK item, job; END $$"})
  void readerSeesNoChangeOfItsLockedTables(String lock) throws SQLException {
    Connection reader = begin(PLAIN);
    run(reader, lock);
    run(reader, "SELECT sum(n) FROM item");

    run(auto, "UPDATE item SET n = 9 WHERE id = 1; UPDATE job SET priority = 6");

    assertThat(outcome(reader, "SELECT priority FROM job")).isEqualTo("40001");
  }

  @Test
  void certifiedCallThatPicksAnotherRowAtItsCommitBreaksItsLock() throws SQLException {
    Connection caller = begin(CERTIFIED);
    run(caller, "CALL urgent()");
    run(auto, "UPDATE item SET n = 0 WHERE id = 1");
    Connection first = withOnlyChild();

    caller.commit();

    assertThat(outcome(first, "commit")).isEqualTo("40001");
    assertThat(run(auto, CHILDREN)).isEqualTo("1");
  }

  @Test
  void callStaysWithTheRowThatItHasPicked() throws SQLException {
    Connection caller = begin(PLAIN);
    run(caller, "CALL urgent()");
    run(auto, "UPDATE item SET n = 0 WHERE id = 1");
    Connection first = withOnlyChild();

    caller.commit();
    first.commit();

    assertThat(run(auto, "SELECT string_agg(item::text, ' ' ORDER BY item) FROM line"))
        .isEqualTo("1 300");
  }

  @Test
  void serializableWriterOfOtherRowsBreaksNothing() throws SQLException {
    Connection first = withOnlyChild();

    run(connect(SERIALIZABLE), "UPDATE item SET n = 0 WHERE id = 2; " + CHILD);

    assertThat(outcome(first, "commit")).isEqualTo("ok");
  }

  @Test
  void deadlockMakesBothCertify() throws Exception {
    String touchSecond = "UPDATE item SET n = n WHERE id = 2";
    Connection first = withOnlyChild();
    Connection second = begin(PLAIN);
    run(second, touchSecond);

    Future<String> one = waiting(first, touchSecond);
    Future<String> firstEnd = threads.submit(() -> one.get() + outcome(first, "commit"));
    run(second, TOUCH);
    boolean isFree = run(second, CHILDREN).equals("0");
    if (isFree) {
      run(second, CHILD);
    }
    outcome(second, "commit");
    firstEnd.get();

    assertThat(run(auto, CHILDREN)).isEqualTo("1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "LOCK TABLE line",
        "DO $$ BEGIN LOCK TABLE line; END $$",
        "SELECT count(*) FROM job FOR SHARE",
        "INSERT INTO note SELECT 'x', i FROM generate_series(1, 10001) i; UPDATE note SET n = 0"
      })
  void otherMeansThanRowLocksAreCertified(String lock) throws SQLException {
    Connection first = withOnlyChild();
    run(first, lock);

    run(auto, CHILD);

    assertThat(outcome(first, "commit")).isEqualTo("40001");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"DELETE FROM note", "DELETE FROM note WHERE 1 = 1", "UPDATE note SET n = 1"})
  void certifiedWriteOfAnEmptyTableConflictsOnlyWithANewRow(String write) throws SQLException {
    run(auto, "DELETE FROM note");
    Connection user = begin(PLAIN);
    run(user, write);
    run(user, "LOCK TABLE line");
    assertThat(outcome(user, "commit")).isEqualTo("ok");

    run(user, write);
    run(user, "LOCK TABLE line");
    run(connect(SERIALIZABLE), "INSERT INTO note VALUES ('new', 0)");

    assertThat(outcome(user, "commit")).isEqualTo("40001");
    assertThat(run(auto, "SELECT n FROM note")).isEqualTo("0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"job.id = 2", "job.id = 1 AND priority = 9"})
  void certifiedJoinThatFindsNothingConflictsOnlyWithANewRow(String condition) throws SQLException {
    String write = "UPDATE job SET priority = n FROM item WHERE item.id = 1 AND " + condition;
    Connection user = begin(PLAIN);
    run(user, write);
    run(user, "LOCK TABLE line");
    assertThat(outcome(user, "commit")).isEqualTo("ok");

    run(user, write);
    run(user, "LOCK TABLE line");
    run(connect(SERIALIZABLE), "UPDATE job SET priority = 9; INSERT INTO job VALUES (2, 9)");

    assertThat(outcome(user, "commit")).isEqualTo("40001");
    assertThat(run(auto, "SELECT max(priority) FROM job")).isEqualTo("9");
  }

  @ParameterizedTest
  @ValueSource(strings = {"n = ?", "id = -?"})
  void writeThatReturnsAParameterCommits(String condition) throws SQLException {
    Connection user = begin(PLAIN);
    try (PreparedStatement write =
        user.prepareStatement("UPDATE item SET n = 0 WHERE " + condition + " RETURNING ?")) {
      write.setInt(1, 10);
      write.setString(2, "label");
      write.execute();
    }

    assertThat(outcome(user, "commit")).isEqualTo("ok");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE item SET n = 0 FROM (%s) AS drawn WHERE item.id = drawn.id",
        "WITH drawn AS (%s) UPDATE item SET n = 0 FROM drawn WHERE item.id = drawn.id"
      })
  void writeThatJoinsRandomRowsCommits(String write) throws SQLException {
    Connection user = begin(PLAIN);
    run(user, "LOCK TABLE line");
    run(user, write.formatted("SELECT id FROM item ORDER BY random() LIMIT 5"));

    assertThat(outcome(user, "commit")).isEqualTo("ok");
    assertThat(run(auto, "SELECT count(*) FROM item WHERE n = 0")).isEqualTo("5");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO tag SELECT 'copy', n FROM item WHERE id = 1",
        "UPDATE tag SET n = (SELECT n FROM item WHERE id = 1)"
      })
  void copiedValueThatWasReadCannotChangeAtTheCommit(String copy) throws SQLException {
    Connection user = begin(PLAIN);
    run(user, copy);
    String seen = run(user, "SELECT sum(n) FROM tag");
    run(auto, "UPDATE item SET n = n + 1 WHERE id = 1");

    user.commit();
    assertThat(run(auto, "SELECT sum(n) FROM tag")).isEqualTo(seen);

    run(auto, "DELETE FROM tag WHERE name = 'copy'");
    run(user, copy);
    run(user, "SELECT sum(n) FROM tag");
    run(user, "LOCK TABLE line");
    run(auto, "UPDATE item SET n = n + 1 WHERE id = 1");

    assertThat(outcome(user, "commit")).isEqualTo("40001");
  }

  @Test
  void rowidThatNamesAnotherRowGivesAConflict() throws SQLException {
    Connection user = begin(PLAIN);
    run(user, "UPDATE note SET n = 1 WHERE n = 0 RETURNING body");

    run(connect(SERIALIZABLE), "DELETE FROM note; INSERT INTO note VALUES ('other', 0)");

    assertThat(outcome(user, "commit")).isEqualTo("40001");
    assertThat(run(auto, "SELECT n FROM note")).isEqualTo("0");
  }

  @Test
  void failoverComparesAllThatTheClientSaw() throws Exception {
    Connection parent = withOnlyChild();
    Connection worker = begin(PLAIN);
    run(worker, MOST_URGENT + " RETURNING id");
    Connection undisturbed = begin(PLAIN);
    run(undisturbed, "UPDATE tag SET n = 1 WHERE n = (SELECT min(n) FROM tag)");
    run(undisturbed, "SELECT count(*) FROM pair FOR SHARE");
    run(undisturbed, "SELECT * FROM note FOR UPDATE");

    String leader = cluster.awaitLeader(PATIENCE);
    try {
      PausedClients.during(
          List.of(parent, worker),
          () -> {
            cluster.kill(leader);
            withOnlyChild().commit();
            run(auto, "INSERT INTO job VALUES (2, 1)");
          });

      assertThat(outcome(parent, "commit")).isEqualTo("40001");
      assertThat(outcome(worker, "commit")).isEqualTo("40001");
      assertThat(outcome(undisturbed, "commit")).isEqualTo("ok");
      assertThat(run(auto, CHILDREN)).isEqualTo("1");
      assertThat(run(auto, "SELECT count(*) FROM job")).isEqualTo("2");
      assertThat(run(auto, "SELECT sum(n) FROM tag")).isEqualTo("2");
    } finally {
      cluster.start(leader);
    }
  }
}
