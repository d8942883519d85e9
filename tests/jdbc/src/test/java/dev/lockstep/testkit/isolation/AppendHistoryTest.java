package dev.lockstep.testkit.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The checker finds each anomaly. Transaction 1 appends 11 and 12, transaction 2 21 and 22. */
final class AppendHistoryTest {
  private static final List<List<Integer>> IN_ORDER = List.of(List.of(11, 21), List.of(12, 22));
  private static final List<List<Integer>> FIRST_ONLY = List.of(List.of(11), List.of(12));

  private final AppendHistory history = new AppendHistory();

  @BeforeEach
  void append() {
    List.of(11, 12, 21, 22).forEach(number -> history.appending(number / 10, number));
    history.committed(1);
  }

  @Test
  void queriesMaySeeLaterCommits() {
    history.read(3, history.due(3), FIRST_ONLY);
    history.committed(2);
    history.read(3, history.due(3), IN_ORDER);
    assertThat(history.anomalies(IN_ORDER)).isEmpty();
  }

  @Test
  void readOfAnAbortedWriteIsFound() {
    history.read(3, Set.of(), IN_ORDER);
    assertThat(history.anomalies(FIRST_ONLY)).containsExactly("dirty read");
  }

  @Test
  void lostWriteIsFound() {
    history.committed(2);
    assertThat(history.anomalies(FIRST_ONLY)).containsExactly("lost, repeated or aborted write");
  }

  @Test
  void crossedWritesAreFound() {
    history.committed(2);
    assertThat(history.anomalies(List.of(List.of(11, 21), List.of(22, 12))))
        .containsExactly("circular information flow");
  }

  @Test
  void staleAndPartialReadsAreFound() {
    history.committed(2);
    history.read(3, history.due(3), List.of(List.of(11, 21), List.of(12)));
    assertThat(history.anomalies(IN_ORDER))
        .containsExactly("read of a part of a transaction", "stale read");
  }
}
