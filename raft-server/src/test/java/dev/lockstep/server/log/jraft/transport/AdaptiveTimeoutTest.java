package dev.lockstep.server.log.jraft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import dev.lockstep.server.log.jraft.internals.EngineSettings;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

final class AdaptiveTimeoutTest {
  private long nowNanos = -5;
  private final AdaptiveTimeout patience = new AdaptiveTimeout(() -> nowNanos);

  @BeforeAll
  static void settings() {
    EngineSettings.apply();
  }

  @Test
  void usualEntriesAndPingsDelayNoFailover() {
    patience.expect(1 << 20);
    patience.recordPing(PingRequest.newBuilder().setSendTimestamp(1_800_000_000_000L).build());

    assertThat(patience.extraMillis()).isZero();
  }

  @Test
  void eachLargeEntryIsWaitedForInProportionAndForALimitedTime() {
    patience.recordPing(AdaptiveTimeout.announcement(32 << 20));
    nowNanos += AdaptiveTimeout.LASTS_NANOS - 1;
    patience.expect(8 << 20);
    assertThat(patience.extraMillis()).isEqualTo(4_000);

    nowNanos += 1;
    assertThat(patience.extraMillis()).isEqualTo(1_000);

    nowNanos += AdaptiveTimeout.LASTS_NANOS;
    assertThat(patience.extraMillis()).isZero();
  }

  @Test
  void noAnnouncementCountsForMoreThanTheLargestFrame() {
    patience.recordPing(PingRequest.newBuilder().setSendTimestamp(-Long.MAX_VALUE).build());

    assertThat(patience.extraMillis()).isEqualTo(5_000);
  }
}
