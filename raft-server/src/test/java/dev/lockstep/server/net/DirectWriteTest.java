package dev.lockstep.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Frames of a worker and of the event loop never mix on the socket. */
final class DirectWriteTest implements DirectWrite.Socket {
  private final StringBuilder sent = new StringBuilder();
  private final DirectWrite direct = new DirectWrite(this);
  private boolean clear = true;
  private int room = Integer.MAX_VALUE;

  @Override
  public boolean isClear() {
    return clear;
  }

  @Override
  public void write(ByteBuffer bytes) {
    for (; room > 0 && bytes.hasRemaining(); room--) {
      sent.append((char) bytes.get());
    }
  }

  @Test
  void socketIsBackAfterAWholeFrame() throws IOException {
    assertThat(direct.borrow()).isTrue();
    assertThat(direct.borrow()).isFalse();
    assertThat(direct.write(frame())).isTrue();
    direct.runOrDefer(() -> sent.append("|loop"));

    assertThat(sent).hasToString("answer|loop");
    assertThat(direct.isFree()).isTrue();
  }

  @Test
  void socketIsNotLentWhileTheEventLoopHasBytesToSend() {
    clear = false;

    assertThat(direct.borrow()).isFalse();
  }

  @Test
  void writeOfTheEventLoopWaitsForTheFrame() throws IOException {
    direct.borrow();
    direct.runOrDefer(() -> sent.append("|loop"));

    assertThat(direct.write(frame())).isFalse();
    direct.takeBack();
    assertThat(sent).hasToString("answer|loop");
  }

  @Test
  void socketStaysLentUntilTheRestOfTheFrameIsWritten() throws IOException {
    ByteBuffer frame = frame();
    room = 2;
    direct.borrow();

    assertThat(direct.write(frame)).isFalse();
    direct.runOrDefer(() -> sent.append("|loop"));
    assertThat(direct.borrow()).isFalse();
    room = Integer.MAX_VALUE;
    write(frame);
    direct.takeBack();
    assertThat(sent).hasToString("answer|loop");
  }

  private static ByteBuffer frame() {
    return ByteBuffer.wrap("answer".getBytes(StandardCharsets.US_ASCII));
  }
}
