package dev.lockstep.server.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.sql.runtime.FirstFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MarkTest {
  @Test
  void onlyAWriteThatIsNotPlainAsksForScans() {
    assertThat(Mark.isOn(entry(true, true))).isFalse();
    assertThat(Mark.isOn(entry(true, false))).isTrue();
    assertThat(Mark.of(entry(true, false)).plainWrites()).isTrue();
    assertThat(Mark.of(entry(false, false)).plainWrites()).isFalse();
  }

  @Test
  void markLeavesTheCommandAsItIs() {
    Mark mark = new Mark(false, List.of("n1", "n2"));
    byte[] marked = mark.putOn(entry(false, true));

    assertThat(Mark.of(marked)).isEqualTo(mark);
    assertThat(Command.formatOf(marked)).isEqualTo(FirstFormat.MARKS);
    assertThat(Command.decode(marked).encode()).isEqualTo(entry(true, true));
    assertThat(Mark.haveSameCommand(marked, entry(true, true))).isTrue();
    assertThatThrownBy(() -> Command.decode(marked, 3)).hasMessageContaining("newer Lockstep");
  }

  private static byte[] entry(boolean plainWrite, boolean plainQuery) {
    List<StatementCommand> statements =
        List.of(
            new StatementCommand(new StatementCall("DELETE FROM t"), StatementCommand.Kind.CHANGE)
                .withPlain(plainWrite),
            new StatementCommand(new StatementCall("SELECT 1"), StatementCommand.Kind.QUERY)
                .withPlain(plainQuery));
    return new ExecuteCommand("shop", new SessionId(1, 2), 1, 2, 3, false, statements).encode();
  }
}
