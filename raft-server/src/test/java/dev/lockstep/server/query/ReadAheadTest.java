package dev.lockstep.server.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.RowReader;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.request.MemoryBudget;
import dev.lockstep.server.share.NodeShares;
import dev.lockstep.sql.runtime.connection.Stepping;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rows that are read ahead are the rows that a fetch would have read itself. */
final class ReadAheadTest {
  private static final int MEMORY_BYTES = 3 << 20;
  private static final String NUMBERS =
      "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n)"
          + " SELECT i, zeroblob(100) FROM n ";

  private final RowsMemory memory = new RowsMemory(new MemoryBudget(Long.MAX_VALUE));
  private final List<Long> seen = new ArrayList<>();
  private CompletableFuture<Void> reading = CompletableFuture.completedFuture(null);
  private ReaderPool readers;
  private ReaderPool.Lease lease;

  @BeforeEach
  void leaseAReader(@TempDir Path directory) throws IOException {
    Path file = Files.createFile(directory.resolve("empty.db"));
    readers = new ReaderPool(() -> file, 1, 1, MEMORY_BYTES, new NodeShares().open());
    lease = readers.take();
  }

  @AfterEach
  void allIsGivenBack() throws Exception {
    reading.get(1, TimeUnit.MINUTES);
    assertThat(lease.openRows().held()).isZero();
    lease.release();
    assertThat(readers.leased()).isZero();
    readers.close();
  }

  @Test
  void eachRowComesOnceWhateverTheFetchSizes() throws SQLException {
    Random random = new Random(1);
    try (QueryCursor cursor = open("LIMIT 50000")) {
      while (!cursor.exhausted()) {
        int count = 1 + random.nextInt(2_000);
        assertThat(fetch(cursor, count).rowCount()).isBetween(1, count);
      }
    }
    assertThat(seen).isEqualTo(LongStream.rangeClosed(1, 50_000).boxed().toList());
  }

  @Test
  void errorComesAfterTheBatchesBeforeIt() throws SQLException {
    try (QueryCursor cursor = open("WHERE i < 2500 OR json('{' || i)")) {
      fetch(cursor, 1_000);
      reading.join();

      assertThat(fetch(cursor, 1_000).rowCount()).isEqualTo(1_000);
      assertThat(cursor.exhausted()).isFalse();
      assertThatThrownBy(() -> fetch(cursor, 1_000)).hasMessageContaining("malformed JSON");
    }
  }

  @Test
  void closingEndsTheSearchForARowThatNeverComes() throws Exception {
    try (QueryCursor cursor = open("WHERE i < 1500")) {
      fetch(cursor, 1_000);
    }
    reading.get(1, TimeUnit.MINUTES);

    assertThat(Stepping.queryLong(lease.reader().prepare("SELECT 7"))).isEqualTo(7);
  }

  @Test
  void withoutMemoryTheFetchReadsForItself() throws SQLException {
    lease.openRows().take(MEMORY_BYTES);
    try (QueryCursor cursor = open("LIMIT 5000")) {
      while (!cursor.exhausted()) {
        fetch(cursor, 1_000);
        reading.join();
      }
    }
    lease.openRows().release(MEMORY_BYTES);

    assertThat(seen).isEqualTo(LongStream.rangeClosed(1, 5_000).boxed().toList());
  }

  @Test
  void moreIsReadAheadForALongResultWhileThereIsPlentyOfMemory() throws SQLException {
    long batch = heldAfter(1) / 2;

    assertThat(heldAfter(2 * ReadAhead.BATCHES_MAX) / batch).isEqualTo(ReadAhead.BATCHES_MAX);

    lease.openRows().take(MEMORY_BYTES / 2);
    assertThat((heldAfter(2 * ReadAhead.BATCHES_MAX) - MEMORY_BYTES / 2) / batch).isEqualTo(2);
    lease.openRows().release(MEMORY_BYTES / 2);
  }

  private long heldAfter(int fetches) throws SQLException {
    try (QueryCursor cursor = open("WHERE i > 100000")) {
      for (int i = 0; i < fetches; i++) {
        fetch(cursor, 500);
        reading.join();
      }
      return lease.openRows().held();
    }
  }

  @Test
  void nothingIsReadAheadBesideAnotherCursor() throws SQLException {
    try (QueryCursor one = open("");
        QueryCursor other = open("")) {
      assertThat(one.reserveAfter(one.next(1_000, memory, false))).isFalse();
      assertThat(other.exhausted()).isFalse();
    }
  }

  private QueryCursor open(String end) throws SQLException {
    return QueryCursor.open(lease, new StatementCall(NUMBERS + end), null, "", false, 0);
  }

  private RowBatch fetch(QueryCursor cursor, int count) throws SQLException {
    cursor.ready().join();
    RowBatch batch = cursor.next(count, memory, false);
    if (cursor.reserveAfter(batch)) {
      reading = CompletableFuture.runAsync(() -> cursor.readAhead(count, batch));
    }
    for (RowReader row = new RowReader(batch, 2); row.next(); ) {
      seen.add(row.integer(0));
    }
    return batch;
  }
}
