package dev.lockstep.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class StalledClientDetectorTest {
  private final EmbeddedChannel channel = new EmbeddedChannel();
  private long progress;
  private int stops;
  private final StalledClientDetector watch =
      new StalledClientDetector(channel.eventLoop(), () -> progress, () -> stops++);

  @BeforeEach
  void begin() {
    channel.freezeTime();
    watch.begin();
  }

  private void pass() {
    channel.advanceTimeBy(StalledClientDetector.STILL_MILLIS, TimeUnit.MILLISECONDS);
    channel.runScheduledPendingTasks();
  }

  @Test
  void clientThatStandsStillIsNoticed() {
    pass();
    assertThat(stops).isZero();
    pass();
    assertThat(stops).isEqualTo(1);
  }

  @Test
  void slowClientMayGoOn() {
    for (int i = 0; i < 100; i++) {
      pass();
      progress++;
      watch.begin();
    }
    assertThat(stops).isZero();
  }

  @Test
  void nobodyIsWatchedWhoHoldsNothing() {
    progress = StalledClientDetector.DONE;
    pass();
    progress = 1;
    pass();
    pass();
    assertThat(stops).isZero();

    watch.begin();
    watch.end();
    pass();
    pass();
    assertThat(stops).isZero();
  }
}
