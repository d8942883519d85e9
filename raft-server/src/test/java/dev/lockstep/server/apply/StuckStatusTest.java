package dev.lockstep.server.apply;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What an operator is told to do about an entry without a verdict. */
final class StuckStatusTest {
  @Test
  void oneNodeAdvisesOnlyWhatLosesNothing() {
    assertThat(advice(EntryFault.FULL)).contains("free some space").doesNotContain("--skip-entry");
    assertThat(advice(EntryFault.MEMORY)).contains("more memory").doesNotContain("--skip-entry");
    assertThat(advice(EntryFault.DEATH)).contains("state.applying").doesNotContain("--skip-entry");
  }

  private static String advice(EntryFault fault) {
    StuckStatus status = new StuckStatus();
    long since = System.nanoTime() - TimeUnit.MINUTES.toNanos(1);
    status.waiting(new FailingEntry(7, fault, 0, since), "the entry", false, List.of());
    return status.lasting().orElseThrow();
  }
}
