package dev.lockstep.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class PatienceTest {
  private final AtomicLong now = new AtomicLong();
  private final List<String> told = new ArrayList<>();
  private final Patience patience =
      new Patience("a leader", Duration.ofSeconds(60), now::get, told::add);

  private void lookAfter(int seconds, String state) {
    now.addAndGet(Duration.ofSeconds(seconds).toNanos());
    patience.look(state);
  }

  @Test
  void lastsAsLongAsSomethingChanges() {
    for (int i = 0; i < 100; i++) {
      lookAfter(59, i + " nodes answer");
    }
  }

  @Test
  void endsAMinuteAfterTheLastChangeAndSaysWhatWasMissing() {
    lookAfter(50, "n1 starts");
    lookAfter(50, "n1 answers");
    lookAfter(60, "n1 answers");

    assertThatThrownBy(() -> lookAfter(1, "n1 answers"))
        .isInstanceOf(DemoFailure.class)
        .hasMessage("Waited for a leader, and nothing has changed for 60 s: n1 answers");
  }

  @Test
  void saysEveryTenSecondsWhatItWaitsFor() {
    for (int i = 0; i < 25; i++) {
      lookAfter(1, "n1 starts");
    }

    assertThat(told).hasSize(2).containsOnly("waiting for a leader: n1 starts");
  }
}
