package dev.lockstep.server.query;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SlowRequestsTest {
  @Test
  void keepsTheLatestHundredWithTextsOfBoundedLength() {
    SlowRequests requests = new SlowRequests();
    String text = "x".repeat(100_000);

    for (int ended = 1; ended <= 150; ended++) {
      requests.add(new SlowRequests.Entry(ended, "n1/1", "", text, 1, 0, 0, 0, null, ""));
    }

    assertThat(requests.entries())
        .extracting(SlowRequests.Entry::endedMillis)
        .hasSize(100)
        .startsWith(51L)
        .endsWith(150L);
    assertThat(requests.entries().get(0).text()).hasSizeLessThan(10_000).endsWith("…");
  }
}
