package dev.lockstep.server.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.request.Failures;
import dev.lockstep.server.request.RefusedException;
import dev.lockstep.server.share.NodeShares;
import dev.lockstep.sql.file.SqliteCheckpoint;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.connection.Stepping;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test begins with a reader that has kept the state of index 7 pinned. */
final class PooledReaderTest {
  private static final String INDEX = "SELECT applied_index FROM sqlite_lockstep_state";

  @TempDir Path directory;
  private SqliteWriter writer;
  private ReaderPool readers;
  private SqliteReader used;

  @BeforeEach
  void open() throws Exception {
    Path file = directory.resolve("data.db");
    writer = SqliteWriter.open(file);
    writer.createInternalTable("CREATE TABLE sqlite_lockstep_state(applied_index)");
    writer.execute("INSERT INTO sqlite_lockstep_state VALUES (7)");
    readers = new ReaderPool(() -> file, 1, 1, new NodeShares().open());
    for (int i = 0; i <= PooledReader.CALM_QUERIES; i++) {
      assertThat(read(7)).isEqualTo(7);
    }
  }

  @AfterEach
  void close() throws SQLException {
    readers.close();
    writer.close();
  }

  @Test
  void aPinServesOnlyAFewQueries() throws Exception {
    apply(8);
    int shared = 0;
    while (read(7) == 7) {
      assertThat(++shared).isLessThan(PooledReader.SHARING_MAX);
    }
    assertThat(shared).isPositive();
  }

  @Test
  void aQuerySeesWhatWasAppliedSinceAndKeepsNothingThen() throws Exception {
    apply(8);
    assertThat(read(8)).isEqualTo(8);
    apply(9);
    assertThat(isWalFree()).isTrue();
  }

  @Test
  void otherUsersGetTheLastState() throws Exception {
    apply(8);
    ReaderPool.Lease lease = readers.take();
    try {
      assertThat(PinnedState.of(lease.reader(), 0, () -> null).index()).isEqualTo(8);
    } finally {
      lease.release();
    }
  }

  @Test
  void anIdleReaderLetsGoAtTheNextSweep() throws Exception {
    apply(8);
    assertThat(isWalFree()).isFalse();
    readers.sweep(System.nanoTime());
    assertThat(isWalFree()).isTrue();
    assertThat(readers.idle()).isOne();
  }

  @Test
  void anInterruptionDoesNotReachTheNextQuery() throws Exception {
    used.interrupt();
    used.resume();
    assertThat(read(7)).isEqualTo(7);
  }

  @Test
  void aStateThatIsNoLongerTrustedIsNotShown() throws Exception {
    ReaderPool.Lease lease = readers.take();
    try {
      lease.accept(7);
      lease.reader();
      assertThatThrownBy(() -> lease.pin(7, () -> Failures.unavailable("condemned")))
          .isInstanceOf(RefusedException.class);
    } finally {
      lease.release();
    }
  }

  private void apply(long index) throws SQLException {
    writer.execute("UPDATE sqlite_lockstep_state SET applied_index = " + index);
  }

  /** The index in the state that a query sees, when the replica has told of this one. */
  private long read(long appliedIndex) throws Exception {
    ReaderPool.Lease lease = readers.take();
    try {
      lease.accept(appliedIndex);
      used = lease.reader();
      long index = lease.pin(appliedIndex, () -> null).index();
      assertThat(Stepping.queryLong(used.prepare(INDEX))).isEqualTo(index);
      return index;
    } finally {
      lease.release();
    }
  }

  private boolean isWalFree() throws SQLException {
    SqliteCheckpoint.run(writer);
    SqliteCheckpoint.Progress progress = SqliteCheckpoint.progress(writer);
    return progress.copiedPages() == progress.walPages();
  }
}
