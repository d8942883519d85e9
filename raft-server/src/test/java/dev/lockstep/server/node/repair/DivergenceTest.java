package dev.lockstep.server.node.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.command.Digest;
import dev.lockstep.server.node.repair.Divergence.Kind;
import dev.lockstep.server.node.repair.Divergence.Led;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class DivergenceTest {
  private static final Divergence BETWEEN_CHECKPOINTS = range(11, 20);

  @Test
  void historiesNameTheEntryAlsoBehindAnEntryOfTheEngine() {
    assertThat(BETWEEN_CHECKPOINTS.narrowed(wrongFrom(14, 10, 12, 14, 20), right(10, 12, 14, 20)))
        .isEqualTo(range(14, 14));
    assertThat(BETWEEN_CHECKPOINTS.narrowed(wrongFrom(12, 10, 12, 20), right(10, 12, 20)))
        .isEqualTo(range(12, 12));
  }

  @Test
  void historyThatBeginsLateGivesARange() {
    assertThat(BETWEEN_CHECKPOINTS.narrowed(wrongFrom(14, 10, 12, 14, 16, 20), right(16, 20)))
        .isEqualTo(range(11, 16));
    assertThat(BETWEEN_CHECKPOINTS.narrowed(wrongFrom(14, 10, 14, 20), right()))
        .isEqualTo(BETWEEN_CHECKPOINTS);
  }

  @Test
  void commandThatThisNodeLeftOutIsInTheRange() {
    assertThat(BETWEEN_CHECKPOINTS.narrowed(wrongFrom(14, 12, 14, 20), right(12, 13, 14, 20)))
        .isEqualTo(range(13, 14));
  }

  @Test
  void leadershipIsKnownFromTheFirstLeaderThatTheNodeSaw() {
    LeadershipHistory terms = new LeadershipHistory("n1");
    terms.leaderChanged("", 2);
    terms.leaderChanged("n2", 3);
    terms.leadershipGained(5);
    terms.leaderChanged("n3", 6);

    assertThat(terms.within(2, 2)).isEqualTo(Led.UNKNOWN);
    assertThat(terms.within(3, 4)).isEqualTo(Led.NO);
    assertThat(terms.within(5, 5)).isEqualTo(Led.YES);
    assertThat(terms.within(3, 6)).isEqualTo(Led.YES);
    assertThat(terms.within(6, 6)).isEqualTo(Led.NO);
    assertThat(terms.within(0, 5)).isEqualTo(Led.YES);
    assertThat(terms.within(0, 6)).isEqualTo(Led.UNKNOWN);
  }

  private static Divergence range(long first, long last) {
    return new Divergence(Kind.RESULTS, first, last);
  }

  private static NavigableMap<Long, Digest> right(long... indexes) {
    return wrongFrom(Long.MAX_VALUE, indexes);
  }

  private static NavigableMap<Long, Digest> wrongFrom(long first, long... indexes) {
    NavigableMap<Long, Digest> digests = new TreeMap<>();
    for (long index : indexes) {
      digests.put(index, new Digest(index, index < first ? 0 : 1));
    }
    return digests;
  }
}
