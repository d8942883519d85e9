package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.apply.TestTransaction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whom a transaction blocks once it has too many rows to lock them one by one. */
final class EscalatedLocksTest extends TransactionFixture {
  private static final int ROWS = 1_200;

  @BeforeEach
  void createItems() {
    given(
        "CREATE TABLE item(id INTEGER PRIMARY KEY, n)",
        "CREATE TABLE job(id INTEGER PRIMARY KEY, n)",
        "WITH n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i < 3000)"
            + " INSERT INTO item SELECT i, 0 FROM n",
        "INSERT INTO job VALUES (1, 0), (3000, 0)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"item", "job"})
  void distantRowStaysFree(String table) throws Exception {
    TestTransaction batch = updateItems(100);
    batch.step("UPDATE job SET n = n + 1 WHERE id = 1");
    TestTransaction other = begin(bob, "SELECT n FROM " + table + " WHERE id = 3000");

    commit(batch);
    other.step("UPDATE " + table + " SET n = 7 WHERE id = 3000");
    commit(other);

    assertThat(stored("SELECT n FROM " + table + " WHERE id = 3000")).containsExactly("7");
  }

  @Test
  void rowChangedAfterTheEscalationIsLocked() throws Exception {
    TestTransaction batch = updateItems(100);
    TestTransaction other = begin(bob).send("SELECT n FROM item WHERE id = " + (ROWS - 1));
    assertThat(other.waits()).isTrue();

    commit(batch);

    assertThat(rowsOf(other.answer())).containsExactly("1");
  }

  @Test
  void rowByRowUpdatesLockTheirTableButNoOther() throws Exception {
    TestTransaction batch = updateItems(1);
    batch.step("UPDATE job SET n = n + 1 WHERE id = 1");

    assertThat(begin(bob).send("SELECT n FROM job WHERE id = 3000").waits()).isFalse();
    assertThat(begin(carol).send("SELECT n FROM item WHERE id = 3000").waits()).isTrue();
  }

  @Test
  void nextRequestTakesBackARevokedSpan() throws Exception {
    TestTransaction batch = begin(alice);
    for (int id = 0; id < ROWS; id += 200) {
      batch.step(
          IntStream.range(id, id + 200)
              .mapToObj(String::valueOf)
              .collect(Collectors.joining(", ", "UPDATE item SET n = n + 1 WHERE id IN (", ")")));
    }
    TestTransaction impatient = begin(bob).send("SELECT n FROM item WHERE id = 800");
    cluster.pass(1_100);
    assertThat(impatient.waits()).isFalse();
    impatient.rollback();

    batch.step("UPDATE item SET n = n + 1 WHERE id = " + ROWS);

    assertThat(begin(carol).send("SELECT n FROM item WHERE id = 800").waits()).isTrue();
  }

  private TestTransaction updateItems(int rowsPerStep) throws Exception {
    TestTransaction batch = begin(alice);
    for (int id = 0; id < ROWS; id += rowsPerStep) {
      batch.step(
          "UPDATE item SET n = n + 1 WHERE id BETWEEN " + id + " AND " + (id + rowsPerStep - 1));
    }
    return batch;
  }
}
