package dev.lockstep.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.protocol.ServerMessage.Stepped;
import dev.lockstep.protocol.ServerMessage.Welcome;
import dev.lockstep.protocol.TransactionRequest.Resume;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The bytes of the flags and fields that a message has only at times. */
final class OptionalFieldsTest {
  private static final String NO_SESSION = "00".repeat(16);
  private static final StatementCall A = new StatementCall("a");
  private static final StatementCall B = new StatementCall("b");

  /** Returns the message's bytes after the frame's header. */
  private static String hex(Message message) {
    WireWriter out = new WireWriter(64, 1024);
    Frame.encode(out, 1, message);
    byte[] content = Arrays.copyOfRange(out.buffer(), Frame.LENGTH_BYTES, out.size());
    Frame read =
        message instanceof ClientMessage
            ? Frame.decodeFromClient(content)
            : Frame.decodeFromServer(content);
    assertThat(read.message()).isEqualTo(message);
    return HexFormat.of().formatHex(content, Frame.HEADER_BYTES, content.length);
  }

  private static Execute execute(long transaction, TransactionParameters begin, boolean waits) {
    return execute(transaction, begin, waits, Map.of());
  }

  private static Execute execute(
      long transaction, TransactionParameters begin, boolean waits, Map<String, String> settings) {
    return new Execute(
        SessionId.NONE,
        0,
        transaction,
        begin,
        false,
        Expectation.ANY,
        GeneratedKeys.NONE,
        0,
        0,
        0,
        Consistency.LINEARIZABLE,
        0,
        0,
        RowsSeen.NONE,
        List.of(A),
        false,
        waits,
        SessionSettings.of(settings));
  }

  @Test
  void locksEndACommit() {
    HeldLocks locks = new HeldLocks(List.of("a"));

    assertThat(hex(new TransactionRequest.Commit(SessionId.NONE, 1, 2, locks)))
        .isEqualTo(NO_SESSION + "0102" + "01" + "0161");
  }

  @Test
  void pingCanNameATransaction() {
    assertThat(hex(new ClientMessage.Ping(5))).isEqualTo("05");
  }

  @Test
  void settingsFollowTheByteOfReadOnly() {
    Execute write = execute(0, null, false, Map.of("a.b", "c"));

    assertThat(hex(write)).startsWith(NO_SESSION + "0000" + "04" + "01" + "03612e62" + "0163");
  }

  @Test
  void tooManySettingsAreRefused() {
    WireWriter out = new WireWriter();
    SessionSettings.of(Map.of("a.b", "c".repeat(2 * SessionSettings.BYTES_MAX))).encode(out);

    assertThatThrownBy(() -> SessionSettings.decode(new WireReader(out.toByteArray())))
        .isInstanceOf(ProtocolException.class);
  }

  @Test
  void levelIsAFlagOfTheModeAndTheClockFollowsTheLimits() {
    Execute step = execute(3, TransactionParameters.DEFAULT.readCommitted(9, 0), false);

    assertThat(hex(step)).startsWith(NO_SESSION + "000301" + "10" + "000000000000" + "09");
  }

  @Test
  void waitForRowsSharesTheByteOfReadOnly() {
    Execute write = execute(0, null, true);

    assertThat(hex(write)).startsWith(NO_SESSION + "0000" + "02");
  }

  @Test
  void earlyReadIsAFlagBeforeTheLogIndex() {
    Receipt receipt = new Receipt(1, 2, new Fingerprint(3, 4));
    Executed executed = new Executed(7, false, List.of(), "w");

    assertThat(hex(new Stepped(receipt, executed, null, false, true))).endsWith("100700000177");
  }

  @Test
  void certainCommitIsAFlagBeforeTheLogIndex() {
    Receipt receipt = new Receipt(1, 2, new Fingerprint(3, 4));
    Executed executed = new Executed(7, false, List.of(), "w");

    assertThat(hex(new Stepped(receipt, executed, null, true))).endsWith("080700000177");
    assertThat(hex(new Stepped(receipt, executed, null, false))).endsWith("000700000177");
  }

  @Test
  void warningEndsTheResults() {
    assertThat(hex(new Executed(7, true, List.of(), "w")))
        .isEqualTo(hex(new Executed(7, true, List.of())) + "0177");
  }

  private static Welcome welcome(int version, boolean standardMode, Map<String, String> settings) {
    return new Welcome(
        version, "n1", "c", "", "", 1, 2, Topology.UNKNOWN, "", standardMode, null, settings);
  }

  @Test
  void welcomeEndsWithTheStandardMode() {
    assertThat(hex(welcome(6, true, Map.of()))).isEqualTo(hex(welcome(6, false, Map.of())) + "01");
  }

  @Test
  void welcomeHasSettingsFromVersionSevenOn() {
    assertThat(hex(welcome(7, true, Map.of("a", "b")))).endsWith("01" + "0161" + "0162" + "01");
    assertThat(hex(welcome(6, true, Map.of("a", "b")))).isEqualTo(hex(welcome(6, true, Map.of())));
  }

  @Test
  void scriptRefersToTextsThatRecur() {
    ScriptStep step =
        new ScriptStep(
            GeneratedKeys.NONE,
            0,
            0,
            List.of(A, B, B, A),
            new Fingerprint(3, 4),
            List.of(),
            List.of(),
            List.of());
    Resume resume =
        new Resume(
            SessionId.NONE,
            3,
            false,
            TransactionParameters.DEFAULT,
            1,
            2,
            0,
            Consistency.LINEARIZABLE,
            0,
            0,
            List.of(step, step));

    assertThat(hex(resume))
        .contains("04" + "01610001" + "01620001" + "8280400001" + "8180400001")
        .contains("04" + "8180400001" + "8280400001" + "8280400001" + "8180400001");
  }
}
