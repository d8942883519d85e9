package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.apply.TestTransaction;
import org.junit.jupiter.api.Test;

/** A transaction that reads without locks, because those that began like it have never written. */
final class UnlockedReaderTest extends TransactionFixture {
  private static final String FIRST = "SELECT n FROM counter WHERE id = 1";
  private static final int READERS = 300;

  @Test
  void writeNoticesAStaleReadThatCameAfterAnAttemptOnTheWriter() throws Exception {
    given(
        "CREATE TABLE counter(id INTEGER PRIMARY KEY, n INTEGER)",
        "INSERT INTO counter VALUES (1, 0), (2, 0), (3, 0)");
    for (int i = 0; i < READERS; i++) {
      begin(alice, FIRST).commit();
    }
    begin(bob, "SELECT n FROM counter WHERE id = 3 FOR UPDATE");
    TestTransaction reader = begin(alice, FIRST);
    given("UPDATE counter SET n = 1 WHERE id = 2");
    assertThat(reader.send("SELECT n FROM counter WHERE id = 3 FOR UPDATE NOWAIT").taken)
        .isNotNull();
    assertThat(rowsOf(reader.step("SELECT n FROM counter WHERE id = 2"))).containsExactly("0");

    assertLost("40001", () -> reader.step("UPDATE counter SET n = 5 WHERE id = 1"));
  }
}
