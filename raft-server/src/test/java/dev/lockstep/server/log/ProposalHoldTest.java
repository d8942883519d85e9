package dev.lockstep.server.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.log.LogFailure.Kind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ProposalHoldTest {
  private static final int CHECKPOINT = 99;

  private final List<Integer> given = new ArrayList<>();
  private final List<LogFailure> failures = new ArrayList<>();
  private final ProposalHold hold =
      new ProposalHold(
          (term, proposal) -> given.add((int) proposal.command()[0]), "a write: UPDATE t");

  private Proposal proposal(int number) {
    return new Proposal() {
      @Override
      public boolean isBackground() {
        return number == CHECKPOINT;
      }

      @Override
      public byte[] command() {
        return new byte[] {(byte) number};
      }

      @Override
      public void failed(LogFailure failure) {
        failures.add(failure);
      }
    };
  }

  private boolean isKept(int number) throws InterruptedException {
    boolean[] kept = new boolean[1];
    Thread other = new Thread(() -> kept[0] = hold.keeps(1, proposal(number)));
    other.start();
    other.join();
    return kept[0];
  }

  @Test
  void proposalsOfOthersComeInTheirOrderWhenItIsClosed() throws Exception {
    assertThat(hold.isWaitedFor()).isFalse();
    assertThat(isKept(1)).isTrue();
    assertThat(isKept(2)).isTrue();
    assertThat(hold.keeps(1, proposal(3))).as("its own thread's").isFalse();
    assertThat(hold.isWaitedFor()).isTrue();
    assertThat(given).isEmpty();

    hold.close();

    assertThat(given).containsExactly(1, 2);
    assertThat(isKept(4)).isFalse();
    assertThat(failures).isEmpty();
  }

  @Test
  void theHoldersProposalFailsInALaterTerm() {
    assertThat(hold.keeps(1, proposal(1))).isFalse();
    assertThat(hold.keeps(3, proposal(2))).isTrue();

    hold.close();

    assertThat(given).isEmpty();
    assertThat(failures).extracting(LogFailure::kind).containsExactly(Kind.NOT_LEADER);
  }

  @Test
  void aCheckpointIsKeptBackWithoutCountingAsAWriterThatWaits() throws Exception {
    assertThat(isKept(CHECKPOINT)).isTrue();
    assertThat(hold.isWaitedFor()).isFalse();
    assertThat(isKept(1)).isTrue();
    assertThat(hold.isWaitedFor()).isTrue();

    hold.close();

    assertThat(given).containsExactly(CHECKPOINT, 1);
  }

  @Test
  void whoWaitsTooLongIsToldForWhatAndDoesNotEnterTheLog() throws Exception {
    assertThat(isKept(1)).isTrue();
    hold.giveUpAfter(60_000);
    assertThat(failures).isEmpty();

    hold.giveUpAfter(0);

    assertThat(failures).containsExactly(new LogFailure(Kind.BUSY, "waits for a write: UPDATE t"));
    hold.close();
    assertThat(given).isEmpty();
  }

  @Test
  void oneThatTheLogDoesNotTakeHoldsUpNoOther() throws Exception {
    ProposalHold failing =
        new ProposalHold(
            (term, proposal) -> {
              if (given.isEmpty()) {
                given.add(0);
                throw new IllegalStateException("no memory");
              }
              given.add((int) proposal.command()[0]);
            },
            "a write");
    Thread other =
        new Thread(() -> {
          failing.keeps(1, proposal(1));
          failing.keeps(1, proposal(2));
        });
    other.start();
    other.join();

    failing.close();

    assertThat(given).containsExactly(0, 2);
    assertThat(failures).extracting(LogFailure::kind).containsExactly(Kind.UNKNOWN);
    assertThat(failing.isOver()).isTrue();
  }
}
