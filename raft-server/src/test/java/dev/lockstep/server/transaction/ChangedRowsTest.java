package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.apply.TestReplica;
import dev.lockstep.server.apply.TestTransaction;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** SKIP LOCKED passes the rows that an open transaction has changed, and no others. */
final class ChangedRowsTest extends TransactionFixture {
  @BeforeEach
  void createJobsWithEvenKeys() {
    given(
        "CREATE TABLE job(id INTEGER PRIMARY KEY, v)",
        "WITH n(i) AS (SELECT 2 UNION ALL SELECT i + 2 FROM n WHERE i < 2000) INSERT INTO job"
            + " SELECT i, 0 FROM n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE job SET v = 1 WHERE id = ?",
        "DELETE FROM job WHERE id = ?",
        "REPLACE INTO job VALUES (?, 1)"
      })
  void largeBatchLocksOnlyItsKeys(String sql) throws Exception {
    batch(begin(alice), sql, everyOtherJob());

    assertThat(freeJobs()).hasSize(700).startsWith("2", "6");
  }

  @Test
  void longListLocksOnlyItsKeys() throws Exception {
    String keys = everyOtherJob().mapToObj(Long::toString).collect(Collectors.joining(","));
    begin(alice, "UPDATE job SET v = 1 WHERE id IN (" + keys + ")");

    assertThat(freeJobs()).hasSize(700).startsWith("2", "6");
  }

  /** Each key of a partial index would cost SKIP LOCKED a scan of the table. */
  @ParameterizedTest
  @ValueSource(strings = {"INDEX", "UNIQUE INDEX"})
  void largeBatchOnAPartialIndexLocksOneRange(String index) throws Exception {
    given("UPDATE job SET v = id", "CREATE " + index + " even ON job(v) WHERE v % 2 = 0");
    batch(begin(alice), "DELETE FROM job WHERE v = ? AND v % 2 = 0", everyOtherJob());

    assertThat(freeJobs()).startsWith("2", "1202");
  }

  @Test
  void producerHidesNoJob() throws Exception {
    batch(begin(alice), "INSERT INTO job VALUES (?, 1)", everyOtherJob().map(key -> key + 1));

    assertThat(freeJobs()).hasSize(1_000);
  }

  @Test
  void repeatedChangesOfARowCountOnce() throws Exception {
    TestTransaction writer = beginLong(alice);
    for (int i = 0; i < 101; i++) {
      batch(writer, "UPDATE job SET v = v + 1 WHERE id = ?", everyOtherJob().limit(100));
    }
    writer.step("UPDATE job SET v = 1 WHERE id = 2");

    assertThat(freeJobs()).hasSize(899).startsWith("6");
  }

  private static LongStream everyOtherJob() {
    return LongStream.rangeClosed(1, 300).map(i -> 4 * i);
  }

  private static void batch(TestTransaction transaction, String sql, LongStream keys)
      throws Exception {
    StatementCall call = new StatementCall(sql, keys.mapToObj(key -> new Object[] {key}).toList());
    transaction.send(() -> transaction.take(List.of(TestReplica.statement(sql).withCall(call))));
    assertThat(countOf(transaction.answer())).isOne();
  }

  private List<String> freeJobs() throws Exception {
    cluster.pass(10_000);
    return rowsOf(begin(bob).step("SELECT id FROM job ORDER BY id FOR UPDATE SKIP LOCKED"));
  }
}
