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
 * Up to where the other members had the log when this one led, now or earlier. Only committed
 * entries count, which are in every later log: who has less when it starts was given an older copy
 * of its files. One thread looks, any may read the text.
 */
final class Acknowledgements {
  private final Map<PeerId, Long> indexes = new ConcurrentHashMap<>();

  /**
   * @param others those that this member leads
   */
  void look(List<PeerId> others, ReplicatorGroup replicators, long committedIndex) {
    indexes.keySet().retainAll(others);
    for (PeerId other : others) {
      ThreadId replicator = replicators.getReplicator(other);
      // 0 as long as the member has acknowledged nothing.
      long next = replicator == null ? 0 : Replicator.getNextIndex(replicator);
      if (next > 1) {
        indexes.merge(other, Math.min(next - 1, committedIndex), Math::max);
      }
    }
  }

  /** {@code HOST:PORT=INDEX} for each member, with spaces between them. */
  @Override
  public String toString() {
    return indexes.entrySet().stream()
        .map(member -> member.getKey() + "=" + member.getValue())
        .collect(Collectors.joining(" "));
  }

  /** What the text of another member says of one at this address; 0 if nothing. */
  static long indexIn(String text, String address) {
    for (String member : text.split(" ")) {
      if (member.startsWith(address + "=")) {
        return Long.parseLong(member.substring(address.length() + 1));
      }
    }
    return 0;
  }
}
