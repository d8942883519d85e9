package dev.lockstep.jdbc.link;

import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.Message;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.ServerMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class FrameSocketIT {
  @Test
  @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aLargeFrameDoesNotWaitForeverForANodeThatReadsNothing() throws IOException {
    byte[] row = new byte[Limits.ROW_BYTES_MAX];
    Message large = new ServerMessage.Rows(new RowBatch(1, row, 0, row.length), true);
    InetAddress host = InetAddress.getLoopbackAddress();
    try (ServerSocket stopped = new ServerSocket(0, 1, host);
        FrameSocket socket =
            new FrameSocket(
                new NodeAddress(host.getHostAddress(), stopped.getLocalPort()),
                60_000,
                false,
                null)) {
      assertThatIOException()
          .isThrownBy(() -> socket.send(1, large))
          .withMessageContaining("does not take the rest");
    }
  }
}
