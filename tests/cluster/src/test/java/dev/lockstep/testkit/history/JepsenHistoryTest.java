package dev.lockstep.testkit.history;

import static dev.lockstep.testkit.history.Promise.SERIALIZABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.history.ListTransaction.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

final class JepsenHistoryTest {
  @Test
  void operationsFollowTimeAndOnlyCommittedReadsHaveValues() {
    Micro read = new Micro.Read(1, List.of(7, 8));
    List<ListTransaction> history =
        List.of(
            new ListTransaction(
                1,
                100,
                110,
                SERIALIZABLE,
                Outcome.COMMITTED,
                List.of(new Micro.Append(1, 8), read)),
            new ListTransaction(2, 110, 130, SERIALIZABLE, Outcome.ROLLED_BACK, List.of(read)),
            new ListTransaction(
                3, 105, 120, SERIALIZABLE, Outcome.UNKNOWN, List.of(new Micro.Append(2, 9))));

    assertThat(JepsenHistory.lines(history))
        .containsExactly(
            "{:index 0, :time 0, :type :invoke, :process 1, :f :txn,"
                + " :value [[:append 1 8] [:r 1 nil]]}",
            "{:index 1, :time 5, :type :invoke, :process 3, :f :txn, :value [[:append 2 9]]}",
            "{:index 2, :time 10, :type :invoke, :process 2, :f :txn, :value [[:r 1 nil]]}",
            "{:index 3, :time 10, :type :ok, :process 1, :f :txn,"
                + " :value [[:append 1 8] [:r 1 [7 8]]]}",
            "{:index 4, :time 20, :type :info, :process 3, :f :txn, :value [[:append 2 9]]}",
            "{:index 5, :time 30, :type :fail, :process 2, :f :txn, :value [[:r 1 nil]]}");
  }
}
