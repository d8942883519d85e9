package dev.lockstep.server.command;

import static dev.lockstep.server.command.TransactionCommand.FEW_STEPS_MAX;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.execute.TransactionLimits;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The entry of a transaction with more steps than format 4 allows. */
final class ManyStepsTest {
  private static final String PADDING = " ".repeat(200);

  private static TransactionCommand transactionOf(int count) {
    List<Step> steps = IntStream.range(0, count).mapToObj(ManyStepsTest::step).toList();
    return new TransactionCommand("shop", new SessionId(1, 2), 1, 1, 1, 0, steps);
  }

  private static Step step(int number) {
    StatementCall call =
        new StatementCall(
            "INSERT INTO t" + number % 3 + PADDING + "VALUES (?)",
            List.<Object[]>of(new Object[] {(long) number}));
    return new Step(List.of(new StatementCommand(call, StatementCommand.Kind.CHANGE)), Digest.ZERO);
  }

  @Test
  void hasEachTextOnceAndNeedsFormat5() {
    TransactionCommand command = transactionOf(FEW_STEPS_MAX + 1);
    byte[] entry = command.encode();

    assertThat(entry.length).isLessThan(32 * FEW_STEPS_MAX);
    assertThat(Command.decode(entry)).isEqualTo(command);
    assertThatThrownBy(() -> Command.decode(entry, 4)).isInstanceOf(ProtocolException.class);
  }

  @Test
  void fewerStepsKeepTheOldFormat() {
    byte[] entry = transactionOf(FEW_STEPS_MAX).encode();

    assertThat(Command.formatOf(entry)).isEqualTo(1);
    assertThat(entry.length).isGreaterThan(PADDING.length() * FEW_STEPS_MAX);
  }

  @Test
  void leaderAcceptsOverAMillionSteps() {
    assertThat(TransactionLimits.DEFAULT.stepsMax()).isGreaterThan(1_000_000);
  }
}
