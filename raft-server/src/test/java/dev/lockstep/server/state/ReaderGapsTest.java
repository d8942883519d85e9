package dev.lockstep.server.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.file.SqliteCheckpoint.Progress;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** When a gap begins and ends, on a simulated WAL and clock. */
final class ReaderGapsTest {
  private long now = 10_000;
  private long gapMillis;
  private final ReaderGaps gaps = new ReaderGaps(() -> TimeUnit.MILLISECONDS.toNanos(now));

  /**
   * Grows by a page each millisecond. Overlapping reads keep the newest pages from being copied.
   */
  private class SimulatedWal implements ReaderGaps.Wal {
    private final long readMillis;

    SimulatedWal(long readMillis) {
      this.readMillis = readMillis;
    }

    @Override
    public long pages() {
      return now;
    }

    @Override
    public boolean isNearlyCopied() {
      return false;
    }

    @Override
    public Progress checkpoint() throws SQLException {
      return new Progress(now, gapMillis >= readMillis ? now : now - readMillis);
    }

    @Override
    public boolean pause(long millis) {
      now += millis;
      gapMillis += gaps.count() > 0 ? millis : 0;
      return true;
    }
  }

  @Test
  void gapLastsAsLongAsTheRunningReads() throws SQLException {
    gaps.attempt(new SimulatedWal(200));
    assertThat(gapMillis).isEqualTo(200 + ReaderGaps.SETTLE_MILLIS);
    assertThat(gaps.isInGap()).isFalse();
  }

  @Test
  void gapsTakeATwentiethOfTheTimeAtMost() throws SQLException {
    gaps.attempt(new SimulatedWal(200));
    now += 19 * gapMillis - 1;
    assertThat(gaps.isDue()).isFalse();
    now++;
    assertThat(gaps.isDue()).isTrue();
  }

  @Test
  void gapGoesOnIfACommitFollowsItsCheckpoint() throws SQLException {
    gaps.attempt(
        new SimulatedWal(200) {
          @Override
          public Progress checkpoint() throws SQLException {
            return gapMillis > 200 && gapMillis < 300
                ? new Progress(now, now - 1)
                : super.checkpoint();
          }
        });
    assertThat(gapMillis).isEqualTo(300 + ReaderGaps.SETTLE_MILLIS);
  }

  @Test
  void forcedGapEndsOldSnapshotsAndEscalatesIfThatFails() throws SQLException {
    WalLimit limit = new WalLimit(() -> TimeUnit.MILLISECONDS.toNanos(now));
    gaps.force(
        new SimulatedWal(9_000) {
          @Override
          public boolean pause(long millis) {
            assertThat(limit.isTooOld(0)).isTrue();
            assertThat(limit.isTooOld(TimeUnit.MILLISECONDS.toNanos(now - 999))).isFalse();
            return super.pause(millis);
          }
        },
        limit);

    assertThat(gapMillis).isEqualTo(ReaderGaps.FORCED_MILLIS_MAX);
    assertThat(limit.isOverdue()).isTrue();
    assertThat(limit.isTooOld(0)).isFalse();
    assertThat(gaps.mayForce()).isFalse();

    now += ReaderGaps.FORCED_MILLIS_MAX;
    gaps.force(new SimulatedWal(200), limit);
    assertThat(limit.isOverdue()).isFalse();
    assertThat(gaps.mayForce()).isTrue();
  }

  @Test
  void nobodyWaitsForALongRead() throws SQLException {
    gaps.attempt(new SimulatedWal(5_000));
    assertThat(gaps.count()).isZero();
    assertThat(gaps.isDue()).isFalse();
  }

  @Test
  void gapsThatTimeOutBecomeRarerUntilAReset() throws SQLException {
    ReaderGaps.Wal stuckInGaps =
        new SimulatedWal(0) {
          @Override
          public Progress checkpoint() throws SQLException {
            return gapMillis > 0 ? new Progress(-1, -1) : super.checkpoint();
          }
        };
    for (long restMillis : new long[] {19_000, 38_000}) {
      gapMillis = 0;
      gaps.attempt(stuckInGaps);
      assertThat(gapMillis).isEqualTo(ReaderGaps.MILLIS_MAX);
      assertThat(gaps.hasFailed()).isTrue();
      now += restMillis - 1;
      assertThat(gaps.isDue()).isFalse();
      now++;
      assertThat(gaps.isDue()).isTrue();
    }
    gaps.noteReset();
    assertThat(gaps.hasFailed()).isFalse();
  }

  @Test
  void failedCheckpointReleasesTheReads() {
    ReaderGaps.Wal failing =
        new SimulatedWal(900) {
          @Override
          public Progress checkpoint() throws SQLException {
            if (gapMillis > 0) {
              throw new SQLException("disk full");
            }
            return super.checkpoint();
          }
        };
    assertThatThrownBy(() -> gaps.attempt(failing)).hasMessage("disk full");
    assertThat(gaps.end()).isCompleted();
  }

  @Test
  void stuckCheckpointReleasesTheReadsThatWereNotCancelled() throws SQLException {
    gaps.attempt(
        new SimulatedWal(5) {
          @Override
          public Progress checkpoint() throws SQLException {
            gaps.end().cancel(false);
            assertThat(gaps.end()).succeedsWithin(1, TimeUnit.MINUTES);
            return super.checkpoint();
          }
        });
    assertThat(gaps.count()).isOne();
  }
}
