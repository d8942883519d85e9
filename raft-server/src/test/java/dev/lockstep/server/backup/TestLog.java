package dev.lockstep.server.backup;

import dev.lockstep.server.log.CommittedEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;

/** A log whose entries a function gives. It has no leader until it is told of one. Thread-safe. */
final class TestLog implements CommittedLog {
  private final LongFunction<CommittedEntry> entries;
  private volatile long first = 1;
  private volatile long committed = Long.MAX_VALUE;
  private volatile boolean hasLeader;
  private volatile long aheadMillis;
  private volatile boolean isClockDoubtful;

  TestLog(LongFunction<CommittedEntry> entries) {
    this.entries = entries;
  }

  void commit(long index) {
    committed = index;
  }

  void hasLeader(boolean has) {
    hasLeader = has;
  }

  void dropBefore(long index) {
    first = index;
  }

  void doubtClock() {
    isClockDoubtful = true;
  }

  @Override
  public boolean isClockDoubtful() {
    return isClockDoubtful;
  }

  void advanceClock(long millis) {
    aheadMillis = millis;
  }

  @Override
  public CompletableFuture<Long> readIndex() {
    return hasLeader
        ? CompletableFuture.completedFuture(committed)
        : CompletableFuture.failedFuture(new IOException("no leader"));
  }

  @Override
  public Optional<ByteBuffer> command(long index) {
    return index < first || index > committed
        ? Optional.empty()
        : Optional.of(ByteBuffer.wrap(entries.apply(index).command()));
  }

  @Override
  public long nowMillis() {
    return System.currentTimeMillis() + aheadMillis;
  }
}
