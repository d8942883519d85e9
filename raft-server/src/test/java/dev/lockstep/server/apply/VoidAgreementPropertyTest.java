package dev.lockstep.server.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.apply.VoidSimulation.Mistake;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** No entry is both seen and voided, and the members need an operator only after a reboot. */
final class VoidAgreementPropertyTest {
  private static final int SEEDS = 5_000;

  @Test
  void everyEntryHasOneFate() {
    int shown = 0;
    int voided = 0;
    for (long seed = 0; seed < SEEDS; seed++) {
      VoidSimulation run = run(seed, Mistake.NONE);
      assertThat(Collections.disjoint(run.shown, run.voided)).as("safe, seed %d", seed).isTrue();
      assertThat(run.isSettled()).as("settled, seed %d", seed).isTrue();
      shown += run.shown.size();
      voided += run.voided.size();
    }
    assertThat(shown).isGreaterThan(SEEDS / 2);
    assertThat(voided).isGreaterThan(SEEDS / 2);
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void everyRuleIsNeeded(Mistake mistake) {
    assertThat(
            LongStream.range(0, SEEDS)
                .mapToObj(seed -> run(seed, mistake))
                .anyMatch(run -> !Collections.disjoint(run.shown, run.voided)))
        .isTrue();
  }

  @Test
  void shortenedListSaysNothingAboutOlderEntries() {
    Map<String, String> status =
        new HashMap<>(Map.of("node", "n1", "incarnation", "i", "applied.index", "2000"));
    VoidReport.describe(
        0, 0, new TreeSet<>(LongStream.rangeClosed(1, 1_001).boxed().toList()), status);

    VoidReport report = VoidReport.parse(status).orElseThrow();

    assertThat(report.covers(1)).isFalse();
    assertThat(report.covers(2)).isTrue();
  }

  private static VoidSimulation run(long seed, Mistake mistake) {
    VoidSimulation simulation = new VoidSimulation(seed, mistake);
    simulation.runWithFaults();
    simulation.runCalmly();
    return simulation;
  }
}
