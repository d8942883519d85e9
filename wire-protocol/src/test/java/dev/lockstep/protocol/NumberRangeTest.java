package dev.lockstep.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The numbers of a step, on their way to the client and to the next leader. */
final class NumberRangeTest {
  private static final List<NumberRange> NUMBERS = List.of(new NumberRange("s", 10, -1, 300));
  private static final String NUMBERS_HEX = "0101731401ac02";
  private static final Receipt PLAIN = new Receipt(1, 2, Fingerprint.ZERO);

  private static ServerMessage.Stepped stepped(Receipt receipt) {
    return new ServerMessage.Stepped(
        receipt, new ServerMessage.Executed(3, false, List.of(StatementResult.ofCounts(1))), null);
  }

  private static byte[] content(Message message) {
    WireWriter out = new WireWriter();
    Frame.encode(out, 1, message);
    return Arrays.copyOfRange(out.buffer(), Frame.LENGTH_BYTES, out.size());
  }

  @Test
  void receiptHasThemBehindItsFlags() {
    ServerMessage.Stepped step = stepped(PLAIN.withNumbers(NUMBERS));

    byte[] content = content(step);

    assertThat(HexFormat.of().formatHex(content)).contains("00".repeat(16) + "02" + NUMBERS_HEX);
    assertThat(Frame.decodeFromServer(content).message()).isEqualTo(step);
  }

  @Test
  void resumedStepHasThemBehindItsKeys() {
    List<StatementCall> calls = List.of(new StatementCall("I"));
    ScriptStep step =
        new ScriptStep(
            GeneratedKeys.KEY, 0, 0, calls, Fingerprint.ZERO, NUMBERS, List.of(), List.of());
    WireWriter out = new WireWriter();

    step.encode(out);

    assertThat(HexFormat.of().formatHex(out.toByteArray())).startsWith("0300" + NUMBERS_HEX);
    assertThat(ScriptStep.decode(new WireReader(out.toByteArray()))).isEqualTo(step);
  }
}
