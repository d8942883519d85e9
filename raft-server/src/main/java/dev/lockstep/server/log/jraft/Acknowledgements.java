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
 * Tracks the highest log index that each follower acknowledged while this member was leader. A
 * follower that restarts with a shorter log must have been restored from old files. Only committed
 * entries count, because Raft may legitimately discard others. One thread updates; any thread may
 * read.
 */
final class Acknowledgements {
  private final Map<PeerId, Long> indexes = new ConcurrentHashMap<>();

  /** Records the current progress of the followers. */
  void poll(List<PeerId> others, ReplicatorGroup replicators, long committedIndex) {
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

  /**
   * Looks up a member's last acknowledged log index in a space-separated list of {@code
   * address=index} pairs. Returns 0 if the address is not listed.
   */
  static long indexIn(String text, String address) {
    for (String member : text.split(" ")) {
      if (member.startsWith(address + "=")) {
        return Long.parseLong(member.substring(address.length() + 1));
      }
    }
    return 0;
  }
}
