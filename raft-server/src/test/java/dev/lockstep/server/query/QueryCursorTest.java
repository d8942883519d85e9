package dev.lockstep.server.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.request.MemoryBudget;
import dev.lockstep.server.share.NodeShares;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An open result keeps its next row in SQLite's memory, which no limit of the heap bounds. */
final class QueryCursorTest {
  private static final int MIB = 1 << 20;

  private final List<QueryCursor> cursors = new ArrayList<>();
  private final RowsMemory memory = new RowsMemory(new MemoryBudget(Long.MAX_VALUE));
  private ReaderPool readers;
  private ReaderPool.Lease lease;

  @BeforeEach
  void leaseAReader(@TempDir Path directory) throws IOException {
    Path file = Files.createFile(directory.resolve("empty.db"));
    readers = new ReaderPool(() -> file, 1, 1, 3 * MIB, new NodeShares().open());
    lease = readers.take();
  }

  @AfterEach
  void close() {
    cursors.forEach(QueryCursor::close);
    assertThat(lease.openRows().held()).isZero();
    lease.release();
    readers.close();
  }

  @Test
  void resultOfLargeRowsIsRefusedUntilAnotherOneIsClosed() throws SQLException {
    QueryCursor first = open(2 * MIB, 2 * MIB);

    assertThatThrownBy(() -> open(10, 2 * MIB)).isInstanceOf(RowsMemory.ShortException.class);
    first.close();
    assertThat(open(2 * MIB, 2 * MIB).exhausted()).isFalse();
  }

  @Test
  void smallRowsAndCompleteResultsAreNeverRefused() throws SQLException {
    open(4 * MIB, 4 * MIB);

    assertThat(open(10, 10).exhausted()).isFalse();
    assertThat(open(4 * MIB).exhausted()).isTrue();
  }

  @Test
  void resultThatIsOpenGoesOnAndIsCountedWhenItsRowsGrow() throws SQLException {
    QueryCursor growing = open(10, 10, 4 * MIB, 4 * MIB);
    QueryCursor other = open(2 * MIB, 2 * MIB);

    assertThat(growing.next(2, memory, false).rowCount()).isEqualTo(2);
    other.close();
    assertThat(lease.openRows().held()).isBetween(4L * MIB, 5L * MIB);
  }

  /** A result with rows of these sizes, the first of which was taken. */
  private QueryCursor open(Integer... rowBytes) throws SQLException {
    String sql = "SELECT zeroblob(value) FROM json_each('" + List.of(rowBytes) + "')";
    QueryCursor cursor = QueryCursor.open(lease, new StatementCall(sql), null, sql, false, 0);
    cursors.add(cursor);
    cursor.next(1, memory, true);
    cursor.stayOpen();
    return cursor;
  }
}
