package dev.lockstep.server.node.repair;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the members whose database a rebuild may copy. A copy of a wrong database would form a
 * majority with its donor, and that majority would condemn the node that is right. Not thread-safe.
 *
 * @param <M> identifies a member
 */
final class Donors<M> {
  private static final Logger LOG = LoggerFactory.getLogger(Donors.class);

  /** Comparisons pin snapshots. Without this pause, the members could never reset their WAL. */
  static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(2);

  /** Compares the whole content of two members. */
  interface Comparison<M> {
    /** Whether the content is the same. Throws if either member does not serve. */
    boolean areAlike(M one, M other) throws IOException;
  }

  private final LongSupplier nanoTime;

  /** The two members that agreed in the last search; empty if none did, null before the first. */
  private List<M> agreeing;

  private long searchedNanos;
  private boolean sawDifference;

  Donors(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * Returns the first two members that agree, or all members if no two could ever be compared.
   *
   * @throws IOException if members have differed, and no two agree
   */
  List<M> among(List<M> members, Comparison<M> comparison) throws IOException {
    if (agreeing == null || nanoTime.getAsLong() - searchedNanos >= PAUSE_NANOS) {
      agreeing = search(members, comparison);
      searchedNanos = nanoTime.getAsLong();
    }
    if (!agreeing.isEmpty()) {
      return agreeing;
    }
    if (sawDifference && members.size() > 1) {
      throw new IOException(
          "the other nodes differ; find the wrong one with 'lockstep verify', and rebuild it");
    }
    LOG.warn("no second node confirms the state that is copied");
    return members;
  }

  private List<M> search(List<M> members, Comparison<M> comparison) {
    for (int i = 0; i < members.size(); i++) {
      for (M other : members.subList(i + 1, members.size())) {
        try {
          if (comparison.areAlike(members.get(i), other)) {
            return List.of(members.get(i), other);
          }
          sawDifference = true;
        } catch (IOException e) {
          LOG.info("{} and {} could not be compared: {}", members.get(i), other, e.getMessage());
        }
      }
    }
    return List.of();
  }

  /** Forgets all comparisons, so that the next rebuild makes its own. */
  void forget() {
    agreeing = null;
    sawDifference = false;
  }
}
