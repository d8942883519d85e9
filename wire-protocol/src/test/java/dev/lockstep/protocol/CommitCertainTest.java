package dev.lockstep.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.protocol.ServerMessage.Stepped;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The flag that version 4 adds to {@link Stepped}. */
final class CommitCertainTest {
  private static String hex(boolean certain, int version) {
    Receipt receipt = new Receipt(1, 2, new Fingerprint(3, 4));
    Executed executed = new Executed(7, false, List.of(), "w");
    WireWriter out = new WireWriter(64, 1024);
    Frame.encode(out, 1, new Stepped(receipt, executed, null, certain), version);
    return HexFormat.of().formatHex(out.buffer(), 0, out.size());
  }

  @Test
  void flagPrecedesTheLogIndex() {
    assertThat(hex(true, 4)).endsWith("080700000177");
    assertThat(hex(false, 4)).endsWith("000700000177");
  }

  @Test
  void olderClientsGetNoFlag() {
    assertThat(hex(true, 3)).isEqualTo(hex(false, 4));
    assertThat(hex(true, 2)).isEqualTo(hex(false, 2));
    assertThat(hex(true, 1)).isEqualTo(hex(false, 1));
  }
}
