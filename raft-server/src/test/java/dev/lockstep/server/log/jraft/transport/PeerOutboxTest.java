package dev.lockstep.server.log.jraft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class PeerOutboxTest {
  private static final long DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(8);

  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final PeerOutbox outbox = new PeerOutbox();
  private final ByteBuf first = Unpooled.copyInt(1);
  private final ByteBuf second = Unpooled.copyInt(2);

  @BeforeEach
  void open() {
    channel.freezeTime();
    outbox.open(channel);
    pass(0);
  }

  @AfterEach
  void bothFramesAreReleased() {
    channel.finishAndReleaseAll();
    assertThat(first.refCnt()).isZero();
    assertThat(second.refCnt()).isZero();
  }

  private void pass(long nanos) {
    channel.advanceTimeBy(nanos, TimeUnit.NANOSECONDS);
    channel.runPendingTasks();
  }

  @Test
  void framesGatherForTheDelayOfTheFirst() {
    outbox.add(first, DELAY_NANOS);
    pass(DELAY_NANOS - 1);
    outbox.add(second, DELAY_NANOS);
    pass(0);
    assertThat(channel.outboundMessages()).isEmpty();

    pass(1);

    assertThat(channel.outboundMessages()).containsExactly(first, second);
  }

  @Test
  void frameAfterADelayHasOneOfItsOwn() {
    outbox.add(first, DELAY_NANOS);
    pass(DELAY_NANOS);
    outbox.add(second, DELAY_NANOS);
    pass(DELAY_NANOS - 1);
    assertThat(channel.outboundMessages()).containsExactly(first);

    pass(1);

    assertThat(channel.outboundMessages()).containsExactly(first, second);
  }

  @Test
  void frameThatMayNotWaitTakesTheOthersAlong() {
    outbox.add(first, DELAY_NANOS);
    outbox.add(second, 0);
    pass(0);

    assertThat(channel.outboundMessages()).containsExactly(first, second);
  }

  @Test
  void closingSendsNothingThatWaits() {
    outbox.add(first, DELAY_NANOS);
    outbox.close();
    outbox.add(second, DELAY_NANOS);
    pass(DELAY_NANOS);

    assertThat(channel.outboundMessages()).isEmpty();
  }
}
