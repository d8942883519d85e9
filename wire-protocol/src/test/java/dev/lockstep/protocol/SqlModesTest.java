package dev.lockstep.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.protocol.ServerMessage.Stepped;
import dev.lockstep.protocol.ServerMessage.Welcome;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The fields that version 3 appends to older messages. */
final class SqlModesTest {
  private static String hex(Message message, int version) {
    WireWriter out = new WireWriter(64, 1024);
    Frame.encode(out, 1, message, version);
    return HexFormat.of().formatHex(out.buffer(), Integer.BYTES, out.size());
  }

  private static Welcome welcome(boolean standardMode) {
    return new Welcome(3, "n1", "c", "0.2.0", "3.54.1", 1, 2, Topology.UNKNOWN, "", standardMode);
  }

  @Test
  void welcomeEndsWithTheStandardMode() {
    assertThat(hex(welcome(true), 3)).isEqualTo(hex(welcome(false), 3) + "01");
  }

  @Test
  void olderClientsGetNoWarning() {
    Executed plain = new Executed(7, true, List.of());
    Executed warned = new Executed(7, true, List.of(), "w");
    Receipt receipt = new Receipt(1, 2, new Fingerprint(3, 4));

    assertThat(hex(warned, 3)).isEqualTo(hex(plain, 3) + "0177");
    assertThat(hex(warned, 2)).isEqualTo(hex(plain, 2));
    assertThat(hex(new Stepped(receipt, warned, null), 2))
        .isEqualTo(hex(new Stepped(receipt, plain, null), 2));
  }
}
