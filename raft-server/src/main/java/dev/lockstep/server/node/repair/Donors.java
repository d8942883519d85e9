package dev.lockstep.server.node.repair;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the members whose database a rebuild may copy. It prefers two that agree, because a copy
 * of a wrong database needs an operator later. Not thread-safe.
 *
 * @param <M> identifies a member
 */
final class Donors<M> {
  private static final Logger LOG = LoggerFactory.getLogger(Donors.class);

  /** Comparisons pin snapshots. Without this pause, the members could never reset their WAL. */
  static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(2);

  /** How long to wait for a second member, which may be starting or catching up. */
  static final long GRACE_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** Compares the whole content of two members. */
  interface Comparison<M> {
    /** Whether the content is the same. Throws if either member does not serve. */
    boolean areAlike(M one, M other) throws IOException;
  }

  private final LongSupplier nanoTime;

  /** The two members that agreed in the last search; empty if none did, null before the first. */
  private List<M> agreeing;

  private long beganNanos;
  private long searchedNanos;
  private boolean sawDifference;

  Donors(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * Returns the first two members that agree, or the only one. If no two can be compared within the
   * grace period, returns all, the last one first.
   *
   * @throws IOException if the rebuild must wait
   */
  List<M> among(List<M> members, Comparison<M> comparison) throws IOException {
    if (members.size() < 2) {
      return members;
    }
    long now = nanoTime.getAsLong();
    beganNanos = agreeing == null ? now : beganNanos;
    if (agreeing == null
        || (agreeing.isEmpty() && isInGrace(searchedNanos))
        || now - searchedNanos >= PAUSE_NANOS) {
      agreeing = search(members, comparison);
      searchedNanos = nanoTime.getAsLong();
    }
    if (!agreeing.isEmpty()) {
      return agreeing;
    }
    if (sawDifference) {
      throw new IOException(
          "the other nodes differed; find the wrong one with 'lockstep verify', rebuild it, and"
              + " wait three minutes");
    }
    if (isInGrace(searchedNanos)) {
      throw new IOException("no second node confirms the state yet");
    }
    LOG.warn("no second node confirms the state that is copied");
    return Lists.reverse(members);
  }

  private boolean isInGrace(long nanos) {
    return nanos - beganNanos < GRACE_NANOS;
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
