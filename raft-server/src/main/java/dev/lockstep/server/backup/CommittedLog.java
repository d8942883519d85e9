package dev.lockstep.server.backup;

import dev.lockstep.server.log.ReplicatedLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** What the archive needs to know about the log that it records. Thread-safe. */
public interface CommittedLog {
  /**
   * Asks for the commit index, as a linearizable read does: the leader has a majority confirm that
   * it still leads. Completes once this node has applied the log up to that index.
   */
  CompletableFuture<Long> readIndex();

  /**
   * Returns the command at an index, which has no bytes for an internal Raft entry. Returns nothing
   * if the log has dropped the entry, or does not know that it is committed.
   */
  Optional<ByteBuffer> command(long index);

  /** Returns the time by the clock that dates writes. */
  long nowMillis();

  /** Whether that clock has not been compared with the others' since the start, or a jump. */
  boolean isClockDoubtful();

  /** Returns the view of a node's log. */
  static CommittedLog of(ReplicatedLog log, LongSupplier clock, BooleanSupplier isDoubtful) {
    return new CommittedLog() {
      @Override
      public CompletableFuture<Long> readIndex() {
        CompletableFuture<Long> result = new CompletableFuture<>();
        log.readIndex((index, failure) -> {
          if (failure == null) {
            result.complete(index);
          } else {
            result.completeExceptionally(new IOException(failure.message()));
          }
        });
        return result;
      }

      @Override
      public Optional<ByteBuffer> command(long index) {
        return Optional.ofNullable(log.committedCommand(index));
      }

      @Override
      public long nowMillis() {
        return clock.getAsLong();
      }

      @Override
      public boolean isClockDoubtful() {
        return isDoubtful.getAsBoolean();
      }
    };
  }
}
