package dev.lockstep.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The keys of SKIP LOCKED, on their way to the client and to the next leader. */
final class LockedRowsTest {
  private static final List<LockedRows> ROWS =
      List.of(new LockedRows("job", List.of(7L, "'a'")), new LockedRows("t", List.of()));
  private static final List<NumberRange> NUMBERS = List.of(new NumberRange("s", 10, -1, 300));

  // The golden bytes, field by field. They never change.
  private static final String NUMBERS_HEX = "0101731401ac02";
  private static final String ROWS_HEX =
      "02" + "036a6f62" + "02" + "010e" + "0303276127" + "017400";
  private static final String SEEN_HEX = "00".repeat(16);

  private static ServerMessage.Stepped stepped(List<LockedRows> rows) {
    return new ServerMessage.Stepped(
        new Receipt(1, 2, Fingerprint.ZERO, NUMBERS, rows),
        new ServerMessage.Executed(3, false, List.of(StatementResult.ofCounts(1))),
        null);
  }

  private static TransactionRequest.Resume resume(List<LockedRows> rows) {
    List<StatementCall> calls = List.of(new StatementCall("S"));
    ScriptStep step =
        new ScriptStep(GeneratedKeys.NONE, 5, 6, calls, Fingerprint.ZERO, NUMBERS, rows, List.of());
    return new TransactionRequest.Resume(
        SessionId.NONE,
        1,
        false,
        TransactionParameters.DEFAULT,
        1,
        2,
        0,
        Consistency.LINEARIZABLE,
        0,
        0,
        List.of(step));
  }

  private static byte[] content(Message message) {
    WireWriter out = new WireWriter();
    Frame.encode(out, 1, message);
    return Arrays.copyOfRange(out.buffer(), Frame.LENGTH_BYTES, out.size());
  }

  @Test
  void receiptHasThemBehindItsNumbers() {
    byte[] content = content(stepped(ROWS));

    assertThat(HexFormat.of().formatHex(content))
        .isEqualTo(
            "4800000001"
                + "01"
                + "0000000000000002"
                + SEEN_HEX
                + "06"
                + NUMBERS_HEX
                + ROWS_HEX
                + "030001010100");
    assertThat(Frame.decodeFromServer(content).message()).isEqualTo(stepped(ROWS));
  }

  @Test
  void resumedStepHasThemBehindItsNumbers() {
    byte[] content = content(resume(ROWS));

    assertThat(HexFormat.of().formatHex(content))
        .endsWith("01" + "06" + NUMBERS_HEX + ROWS_HEX + "0506" + SEEN_HEX + "00" + "0101530001");
    assertThat(Frame.decodeFromClient(content).message()).isEqualTo(resume(ROWS));
  }

  /** No table, 65 tables, a NULL, a BLOB, and more keys than bytes. */
  @ParameterizedTest
  @ValueSource(strings = {"00", "41", "0101740100", "010174010400", "0101747f0102"})
  void malformedRowsAreRefused(String hex) {
    WireReader in = new WireReader(HexFormat.of().parseHex(hex));

    assertThatThrownBy(() -> LockedRows.decodeAll(in)).isInstanceOf(ProtocolException.class);
  }
}
