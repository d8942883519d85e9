package dev.lockstep.server.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.LogFailure.Kind;
import dev.lockstep.server.log.LogStatus;
import dev.lockstep.server.log.LogStatus.Role;
import dev.lockstep.server.request.MemberChangeException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LeadershipTransferTest {
  private static final LogStatus LEADS = new LogStatus(Role.LEADER, 1, "n1");
  private static final LogStatus FOLLOWS = new LogStatus(Role.FOLLOWER, 2, "n2");
  private static final Outcome LOST = new Outcome(new LogFailure(Kind.FAILED, "lost"), LEADS);
  private static final Outcome DEPOSED =
      new Outcome(new LogFailure(Kind.NOT_LEADER, "does not lead"), FOLLOWS);

  private final Queue<Outcome> outcomes = new ArrayDeque<>();
  private LogStatus status = LEADS;

  private record Outcome(LogFailure failure, LogStatus after) {}

  private void transfer(String successor, Outcome... inTurn) throws MemberChangeException {
    outcomes.addAll(List.of(inTurn));
    new LeadershipTransfer(
            (member, completion) -> {
              Outcome outcome = outcomes.remove();
              status = outcome.after();
              completion.completed(outcome.failure());
            },
            () -> status)
        .to(successor);
  }

  @Test
  void lostRequestIsRepeated() throws Exception {
    transfer("n2", LOST, new Outcome(null, FOLLOWS));

    assertThat(status).isEqualTo(FOLLOWS);
  }

  @Test
  void secondFailureIsReported() {
    assertThatThrownBy(() -> transfer("n2", LOST, LOST)).hasMessage("it still leads: lost");
    assertThat(outcomes).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"n2", ""})
  void requestThatTakesEffectLateIsNoFailure(String successor) throws Exception {
    transfer(successor, LOST, DEPOSED);

    assertThat(outcomes).isEmpty();
  }

  @Test
  void anotherLeaderThanTheSuccessorIsAFailure() {
    assertThatThrownBy(() -> transfer("n3", LOST, DEPOSED)).hasMessage("does not lead");
  }
}
