package dev.lockstep.server.log.jraft.request;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import dev.lockstep.server.log.LogFailure;
import dev.lockstep.server.log.LogFailure.Kind;
import dev.lockstep.server.log.jraft.WaitingProposal;
import org.junit.jupiter.api.Test;

final class PendingProposalsTest {
  private static final LogFailure CLOSED = new LogFailure(Kind.UNKNOWN, "closed");

  private final PendingProposals proposals =
      new PendingProposals(2, new ProposalBatcher(proposal -> {}, (nanos, task) -> {}, () -> 0));

  @Test
  void whatIsLeftWhenTheLogClosesFailsOnce() {
    WaitingProposal waiting = new WaitingProposal("a");
    PendingProposal open = proposals.add(1, waiting);

    proposals.failAll(CLOSED);
    proposals.failAll(CLOSED);
    open.run(new Status(RaftError.EPERM, "Leader stepped down"));

    assertThat(waiting.ends()).isEqualTo(1);
    assertThat(waiting.failure()).isEqualTo(CLOSED);
    assertThat(open.take()).isNull();
    assertThat(proposals.count()).isZero();
  }

  @Test
  void whatTheStateMachineHasTakenIsNotFailed() {
    WaitingProposal waiting = new WaitingProposal("a");
    PendingProposal open = proposals.add(1, waiting);

    assertThat(open.take()).isSameAs(waiting);
    proposals.failAll(CLOSED);

    assertThat(waiting.ends()).isZero();
    assertThat(proposals.count()).isZero();
  }

  @Test
  void endedProposalsMakeRoomForOthers() {
    PendingProposal first = proposals.add(1, new WaitingProposal("a"));
    assertThat(proposals.add(1, new WaitingProposal("b"))).isNotNull();
    assertThat(proposals.add(1, new WaitingProposal("c"))).isNull();

    first.take();

    assertThat(proposals.add(1, new WaitingProposal("d"))).isNotNull();
  }

  @Test
  void anUnknownWordOfTheEngineIsAnUnknownOutcome() {
    assertThat(kindOf(RaftError.EPERM, "Leader stepped down")).isEqualTo(Kind.UNKNOWN);
    assertThat(kindOf(RaftError.EPERM, "something new")).isEqualTo(Kind.UNKNOWN);
    assertThat(kindOf(RaftError.EIO, "disk")).isEqualTo(Kind.UNKNOWN);
    assertThat(kindOf(RaftError.ESTATEMACHINE, "apply")).isEqualTo(Kind.UNKNOWN);
  }

  private static Kind kindOf(RaftError error, String message) {
    return EngineFailures.ofProposal(new Status(error, message)).kind();
  }
}
