package dev.lockstep.server.compare;

import dev.lockstep.server.command.Digest;
import dev.lockstep.server.state.AppliedState;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A ring buffer that holds, for each recent command, the cumulative hash (digest) of all results up
 * to that command. The log archive stores these digests, and a diverged node uses them to find its
 * first differing result. No command's result depends on this history. Thread-safe.
 */
public final class ResultHistory {
  /**
   * The maximum number of commands in the history; a full history takes 1 MiB. With default
   * settings, it reaches back over about three comparisons of the replicas.
   */
  static final int COMMANDS_MAX = 1 << 15;

  // Each command takes four consecutive longs in the ring buffer. These constants are their
  // offsets.
  private static final int INDEX = 0;
  private static final int TERM = 1;
  private static final int DIGEST_HIGH = 2;
  private static final int DIGEST_LOW = 3;
  private static final int WIDTH = 4;

  /** The ring buffer, which doubles in size until it holds {@link #COMMANDS_MAX} commands. */
  private long[] ring = new long[64 * WIDTH];

  /**
   * The total number of commands added, including those that the ring buffer has since overwritten.
   */
  private long count;

  /**
   * Clears the history and restarts it from a database state loaded from disk. Does nothing if the
   * history already ends at that state's log index.
   */
  public synchronized void continueAt(AppliedState state) {
    if (count == 0 || get(count - 1, INDEX) != state.index()) {
      count = 0;
      add(state);
    }
  }

  /** Appends the index, term and digest of the next committed command. */
  public synchronized void add(AppliedState state) {
    if (count < COMMANDS_MAX && count * WIDTH == ring.length) {
      ring = Arrays.copyOf(ring, 2 * ring.length);
    }
    int offset = offsetOf(count++);
    ring[offset + INDEX] = state.index();
    ring[offset + TERM] = state.term();
    ring[offset + DIGEST_HIGH] = state.digest().high();
    ring[offset + DIGEST_LOW] = state.digest().low();
  }

  /**
   * Returns the cumulative hash of all results up to the command at this log index, or empty if
   * that command is not in the history.
   */
  public synchronized Optional<Digest> digestAt(long index) {
    long position = firstFrom(index);
    return position < count && get(position, INDEX) == index
        ? Optional.of(digestOf(position))
        : Optional.empty();
  }

  /**
   * Returns the Raft term of the first command at or after the given log index. Returns 0 if the
   * index lies outside the range that this history covers.
   */
  public synchronized long termFrom(long index) {
    long position = firstFrom(index);
    return position < count && get(oldest(), INDEX) <= index ? get(position, TERM) : 0;
  }

  /** Returns the cumulative result hash after each command in the history, keyed by log index. */
  public synchronized NavigableMap<Long, Digest> digests() {
    NavigableMap<Long, Digest> digests = new TreeMap<>();
    for (long position = oldest(); position < count; position++) {
      digests.put(get(position, INDEX), digestOf(position));
    }
    return digests;
  }

  /**
   * Searches the history for the first command whose log index is at least {@code index}. Returns
   * its position, or {@link #count} if there is no such command.
   */
  private long firstFrom(long index) {
    long low = oldest();
    long high = count;
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (get(middle, INDEX) < index) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private long oldest() {
    return Math.max(0, count - COMMANDS_MAX);
  }

  private Digest digestOf(long position) {
    return new Digest(get(position, DIGEST_HIGH), get(position, DIGEST_LOW));
  }

  private long get(long position, int field) {
    return ring[offsetOf(position) + field];
  }

  private static int offsetOf(long position) {
    return (int) (position % COMMANDS_MAX) * WIDTH;
  }
}
