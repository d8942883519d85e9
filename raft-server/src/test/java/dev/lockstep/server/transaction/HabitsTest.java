package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.server.apply.LeaderAndFollower;
import dev.lockstep.server.apply.LeaderAndFollower.TestTransaction;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which transactions go one at a time although their rows differ. The clock stands still. */
final class HabitsTest {
  private static final String LOCK = " FOR UPDATE";

  @TempDir Path directory;
  private LeaderAndFollower cluster;
  private final List<SessionId> sessions = new ArrayList<>();

  @BeforeEach
  void open() {
    cluster = new LeaderAndFollower(directory);
    for (int i = 1; i <= 3; i++) {
      sessions.add(cluster.openSession(i));
    }
    for (String table : List.of("t", "u", "price", "note")) {
      cluster.execute(sessions.get(0), "CREATE TABLE " + table + "(id INTEGER PRIMARY KEY, v)");
    }
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private static String add(String table, int id) {
    return "UPDATE " + table + " SET v = v + 1 WHERE id = " + id;
  }

  private static String read(String table, int id) {
    return "SELECT v FROM " + table + " WHERE id = " + id;
  }

  private static String note(int id) {
    return "INSERT INTO note VALUES (" + id + ", 0)";
  }

  private TestTransaction begin(int client, String... steps) throws Exception {
    TestTransaction transaction = cluster.begin(sessions.get(client));
    for (String sql : steps) {
      ask(transaction, sql).run(sql.replace(LOCK, ""));
    }
    return transaction;
  }

  private TestTransaction ask(TestTransaction transaction, String sql) {
    return transaction.requestFor(cluster.intentOf(sql));
  }

  private void commitEach(int count, IntFunction<List<String>> steps) throws Exception {
    for (int i = 0; i < count; i++) {
      begin(0, steps.apply(i).toArray(String[]::new)).commit();
      cluster.deliverAll();
    }
  }

  /** Whether a transaction can begin while another one has taken these steps. */
  private boolean goesBeside(String first, String... others) throws Exception {
    TestTransaction holder = begin(0, others);
    TestTransaction next = ask(begin(1), first);
    boolean goes = next.hasTurn();
    next.provisional.rollback();
    holder.provisional.rollback();
    return goes;
  }

  /** The younger one gives way, having taken the first row by this step. */
  private void deadlock(IntFunction<String> take, String... before) throws Exception {
    TestTransaction older = begin(0, before);
    ask(older, take.apply(1)).run(read("t", 1));
    TestTransaction younger = begin(1, before);
    ask(younger, take.apply(2)).run(read("t", 2));
    ask(younger, take.apply(1));
    assertThat(ask(older, take.apply(2)).hasTurn()).isTrue();
    older.provisional.rollback();
    younger.provisional.rollback();
  }

  @Test
  void transfersBetweenFewRowsStayOneAtATime() throws Exception {
    commitEach(30, i -> List.of(read("t", 1), read("t", 2), add("t", 1), add("t", 2)));

    assertThat(goesBeside(read("t", 4), read("t", 3))).isFalse();
  }

  @Test
  void whoNeedsOneRowOnlyIsTrustedHoweverOftenTheyMeet() throws Exception {
    commitEach(16, i -> List.of(read("t", 1), add("t", 1), note(i)));

    assertThat(goesBeside(read("t", 2), read("t", 1))).isTrue();
    assertThat(goesBeside(read("t", 1), read("t", 1))).isFalse();
  }

  @Test
  void whoInsertsWhatWasMissingStaysOneAtATime() throws Exception {
    for (int i = 0; i < 16; i++) {
      commitEach(1, any -> List.of(read("note", 1), note(1)));
      cluster.execute(sessions.get(0), "DELETE FROM note");
    }

    assertThat(goesBeside(read("note", 3), read("note", 2))).isFalse();
  }

  @Test
  void whoLocksWhatItReadsGoesOneAtATimeOnlyAmongThoseWhoDoNot() throws Exception {
    List<String> locking = List.of(read("t", 1) + LOCK, read("t", 2) + LOCK, add("t", 1));
    List<String> plain = List.of(read("t", 2), read("t", 1), add("t", 1));
    commitEach(16, i -> locking);
    assertThat(goesBeside(read("t", 4) + LOCK, read("t", 3) + LOCK)).isTrue();

    commitEach(4, i -> i < 2 ? plain : locking);

    assertThat(goesBeside(read("t", 4) + LOCK, read("t", 3))).isFalse();
  }

  @Test
  void ordersThatMeetOnLockedRowsOnlyAreTrusted() throws Exception {
    commitEach(
        16,
        i ->
            List.of(
                read("price", 1),
                read("t", 1) + LOCK,
                add("t", 1),
                read("u", 1) + LOCK,
                add("u", 1)));

    assertThat(goesBeside(read("price", 1), read("price", 1), read("t", 1) + LOCK)).isTrue();
  }

  @Test
  void twoKindsThatChangeWhatTheOtherReadsStayOneAtATime() throws Exception {
    commitEach(
        60,
        i -> i % 2 == 0 ? List.of(read("t", 1), add("u", 1)) : List.of(read("u", 1), add("t", 1)));

    assertThat(goesBeside(read("u", 1), read("t", 1))).isFalse();
  }

  @Test
  void whoSharesNoTableDoesNotWait() throws Exception {
    assertThat(goesBeside(read("u", 1), read("t", 1))).as("it may go on to any table").isFalse();

    commitEach(3, i -> List.of(read("t", 1), read("t", 2), add("t", 1), add("t", 2)));

    assertThat(goesBeside(read("u", 1), read("t", 1))).isTrue();
    assertThat(goesBeside("SELECT sum(v) FROM u", read("t", 1))).isTrue();
  }

  @Test
  void whoComesToASharedTableLaterWaitsThenAndIsNext() throws Exception {
    commitEach(3, i -> List.of(read("t", 1), read("t", 2), add("t", 1), add("t", 2)));
    TestTransaction transfer = begin(0, read("t", 1));
    TestTransaction newKind = begin(1, read("u", 1));
    TestTransaction later = ask(begin(2), read("t", 4));

    assertThat(ask(newKind, read("t", 3)).hasTurn()).isFalse();
    ask(transfer, add("t", 1)).run(add("t", 1));
    transfer.commit();

    assertThat(newKind.hasTurn()).isTrue();
    assertThat(later.hasTurn()).isFalse();
    assertThat(cluster.counter("deadlocks")).isZero();
  }

  @Test
  void oneDeadlockOverUnlockedReadsEndsTheTrust() throws Exception {
    commitEach(3 * Habit.TRUSTED, i -> List.of(read("t", i), add("t", i)));

    deadlock(id -> read("t", id));

    assertThat(goesBeside(read("t", 2), read("t", 1))).isFalse();
  }

  @Test
  void onlyFrequentDeadlocksOverLockedRowsEndIt() throws Exception {
    commitEach(Habit.TRUSTED, i -> List.of(read("price", i), add("t", i)));

    deadlock(id -> read("t", id) + LOCK, read("price", 1));
    assertThat(goesBeside(read("price", 1), read("price", 1))).isTrue();

    deadlock(id -> read("t", id) + LOCK, read("price", 1));
    assertThat(goesBeside(read("price", 1), read("price", 1))).isFalse();
  }
}
