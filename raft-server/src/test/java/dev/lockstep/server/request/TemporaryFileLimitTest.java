package dev.lockstep.server.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.ServerMessage.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

/** A node with 512 MiB of memory for queries. All sizes are in MiB. */
final class TemporaryFileLimitTest {
  private final Disk disk = new Disk();
  private final List<TemporaryFileLimit.Usage> running = new ArrayList<>();
  private TemporaryFileLimit limit = new TemporaryFileLimit(disk, 0);

  private static final class Disk extends TemporarySpace {
    long files;
    long room = 1_000;
    boolean inMemory;
    AtomicLong thread = new AtomicLong();

    @Override
    long fileBytes() {
      return files << 20;
    }

    @Override
    long spareBytes() {
      return (room - files) << 20;
    }

    @Override
    boolean isInMemory() {
      return inMemory;
    }

    @Override
    LongSupplier writesOfThisThread() {
      return thread::get;
    }
  }

  private final class Statement {
    private final AtomicLong written = new AtomicLong(7L << 30);
    private final TemporaryFileLimit.Usage usage;
    private Failure aborted;

    Statement() {
      disk.thread = written;
      usage = limit.usage(why -> aborted = why);
      running.add(usage);
      check();
    }

    /** Returns why the statement is aborted, or null. */
    Failure write(long mib) {
      written.addAndGet(mib << 20);
      disk.files += mib;
      check();
      return aborted;
    }
  }

  private void check() {
    limit.enforce(running, 512 << 20, 0);
  }

  private void assertLimit(long mib) {
    Statement statement = new Statement();
    assertThat(statement.write(mib)).isNull();
    assertThat(statement.write(1)).isEqualTo(Failures.NO_TEMPORARY_ROOM);
  }

  @Test
  void filesMayTakeHalfOfTheDisk() {
    assertLimit(500);
  }

  @Test
  void filesOnALargeDiskMayTakeEightTimesTheMemory() {
    disk.room = 1_000_000;
    assertLimit(4_096);
  }

  @Test
  void filesInMemoryMayTakeHalfOfIt() {
    disk.inMemory = true;
    assertLimit(256);
  }

  @Test
  void settingReplacesTheDefault() {
    limit = new TemporaryFileLimit(disk, 700 << 20);
    assertLimit(700);
  }

  @Test
  void reserveCountsBeforeTheSetting() {
    limit = new TemporaryFileLimit(disk, 2_000 << 20);
    assertLimit(1_000);
  }

  @Test
  void onlyTheLargestWriterIsAborted() {
    Statement idle = new Statement();
    Statement large = new Statement();
    Statement small = new Statement();
    large.write(490);

    assertThat(small.write(20)).isNull();
    assertThat(large.aborted).isEqualTo(Failures.NO_TEMPORARY_ROOM);
    assertThat(idle.aborted).isNull();
  }

  @Test
  void queriesThatWriteLittleRunOnAFullDisk() {
    disk.room = -1;

    assertThat(new Statement().write(3)).isNull();
  }

  @Test
  void sortWithoutForecastCountsAsMemory() {
    Statement statement = new Statement();
    statement.usage.sortsUnforeseen = true;

    assertThat(statement.write(256)).isNull();
    assertThat(statement.write(1)).isEqualTo(QueryMemoryGuard.TOO_LARGE);
  }

  @Test
  void shortFetchesAreWatchedOnlyAtTheLimit() {
    Statement statement = new Statement();
    assertThat(limit.watchIfReached()).isNull();
    statement.write(501);

    BooleanSupplier writes = limit.watchIfReached();
    assertThat(writes.getAsBoolean()).isFalse();
    statement.write(1);
    assertThat(writes.getAsBoolean()).isTrue();

    disk.files = 0;
    check();
    assertThat(limit.watchIfReached()).isNull();
  }
}
