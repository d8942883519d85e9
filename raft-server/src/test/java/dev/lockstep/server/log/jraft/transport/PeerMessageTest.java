package dev.lockstep.server.log.jraft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import dev.lockstep.server.log.jraft.internals.EngineSettings;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The bytes on the wire between members: a change of them parts nodes of different versions. */
final class PeerMessageTest {
  @BeforeAll
  static void settings() {
    EngineSettings.apply();
  }

  @Test
  void codesStay() {
    assertThat(Arrays.stream(PeerMessage.values()).map(Enum::name).collect(Collectors.joining(" ")))
        .isEqualTo(
            "APPEND APPENDED VOTE VOTED INSTALL_SNAPSHOT SNAPSHOT_INSTALLED GET_FILE FILE STAND_NOW"
                + " STANDING READ_INDEX INDEX_READ PING STATUS QUESTION ANSWER");
    for (PeerMessage message : PeerMessage.values()) {
      assertThat(message.code()).isEqualTo(message.ordinal() + 1);
      assertThat(message.isRequest()).isEqualTo(message.code() % 2 == 1);
    }
  }

  @Test
  void messageIsLengthCodeNumberAndProtobuf() throws Exception {
    Message appended =
        AppendEntriesResponse.newBuilder().setTerm(7).setSuccess(true).setLastLogIndex(300).build();

    ByteBuf frame = PeerMessage.encode(ByteBufAllocator.DEFAULT, 0x01020304, appended);

    try {
      assertThat(ByteBufUtil.hexDump(frame))
          .isEqualTo("0000000c" + "02" + "01020304" + "0807100118ac02");
      frame.skipBytes(PeerMessage.LENGTH_BYTES);
      PeerMessage type = PeerMessage.of(frame.readByte());
      frame.skipBytes(Integer.BYTES);
      assertThat(type.decode(frame, frame.readableBytes())).isEqualTo(appended);
    } finally {
      frame.release();
    }
  }

  @Test
  void greetingTellsVersionClusterGroupAndAddress() throws Exception {
    PeerGreeting greeting = new PeerGreeting("home", "shop", "db1", 7500);

    ByteBuf frame = greeting.encode(ByteBufAllocator.DEFAULT);

    try {
      assertThat(ByteBufUtil.hexDump(frame))
          .isEqualTo(
              "00000018" + "4c53505201" + "0004686f6d65" + "000473686f70" + "0003646231" + "1d4c");
      frame.skipBytes(PeerMessage.LENGTH_BYTES);
      assertThat(PeerGreeting.decode(frame)).isEqualTo(greeting);
    } finally {
      frame.release();
    }
  }

  @Test
  void messageThatWasDamagedOnTheWayIsNoticed() throws Exception {
    Message appended = AppendEntriesResponse.newBuilder().setTerm(7).setSuccess(true).build();
    ByteBuf frame = PeerMessage.encode(ByteBufAllocator.DEFAULT, 1, appended, true);
    try {
      int head = PeerMessage.LENGTH_BYTES + PeerMessage.HEAD_BYTES;
      int length = frame.readableBytes() - head - PeerMessage.CHECKSUM_BYTES;
      assertThat(frame.getByte(PeerMessage.LENGTH_BYTES)).isEqualTo((byte) 0x42);
      frame.skipBytes(head);

      PeerMessage.check(frame, length);
      frame.setByte(head + 1, 8);

      assertThatThrownBy(() -> PeerMessage.check(frame, length)).hasMessageContaining("damaged");
    } finally {
      frame.release();
    }
  }

  @Test
  void messageThatIsTooLargeIsNotSent() {
    Message large =
        ErrorResponse.newBuilder()
            .setErrorCode(1)
            .setErrorMsg("x".repeat(PeerMessage.FRAME_BYTES_MAX))
            .build();

    assertThatThrownBy(() -> PeerMessage.encode(ByteBufAllocator.DEFAULT, 1, large))
        .hasMessageContaining("too large");
    Message foreign = Empty.getDefaultInstance();
    assertThatThrownBy(() -> PeerMessage.encode(ByteBufAllocator.DEFAULT, 1, foreign))
        .hasMessageContaining("do not exchange");
  }
}
