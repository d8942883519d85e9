package dev.lockstep.server.log.jraft;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.ThreadId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The highest index that each peer acknowledged while this member was leader. Only committed
 * entries count, since every later log contains them. A peer that restarts with a shorter log must
 * have been restored from old files. One thread updates; any thread may read.
 */
final class Acknowledgements {
  private final Map<PeerId, Long> indexes = new ConcurrentHashMap<>();

  /** Records the current progress of the followers. */
  void look(List<PeerId> others, ReplicatorGroup replicators, long committedIndex) {
    indexes.keySet().retainAll(others);
    for (PeerId other : others) {
      ThreadId replicator = replicators.getReplicator(other);
      // The next index is 0 until the follower has acknowledged something.
      long next = replicator == null ? 0 : Replicator.getNextIndex(replicator);
      if (next > 1) {
        indexes.merge(other, Math.min(next - 1, committedIndex), Math::max);
      }
    }
  }

  /** Returns a space-separated list with {@code HOST:PORT=INDEX} for each member. */
  @Override
  public String toString() {
    return indexes.entrySet().stream()
        .map(member -> member.getKey() + "=" + member.getValue())
        .collect(Collectors.joining(" "));
  }

  /** Returns the index for an address in the output of {@link #toString}, or 0 if absent. */
  static long indexIn(String text, String address) {
    for (String member : text.split(" ")) {
      if (member.startsWith(address + "=")) {
        return Long.parseLong(member.substring(address.length() + 1));
      }
    }
    return 0;
  }
}
