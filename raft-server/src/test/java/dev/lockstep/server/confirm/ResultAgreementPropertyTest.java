package dev.lockstep.server.confirm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.confirm.ResultSimulation.Mistake;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No committed result is overruled, and no voided entry is ever committed. */
final class ResultAgreementPropertyTest {
  private static final int SEEDS = Integer.getInteger("lockstep.confirmation.seeds", 1_000);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void everyEntryHasOneFate(boolean upgrades) {
    long voided = 0;
    int rebuilds = 0;
    for (long seed = 0; seed < SEEDS; seed++) {
      ResultSimulation run = new ResultSimulation(seed, Mistake.NONE, upgrades).runWithFaults();
      // After upgrades, nobody may be left who can compute a chosen result.
      assertThat(run.finishes(0) || upgrades).as("finished, seed %d", seed).isTrue();
      assertThat(run.isSafe()).as("seed %d: %s", seed, run.fates).isTrue();
      voided += run.fates.values().stream().filter(fate -> fate.contains(Votes.VOID)).count();
      rebuilds += run.rebuilds;
    }
    assertThat(voided).isBetween((long) SEEDS, SEEDS * (ResultSimulation.ENTRIES - 1L));
    assertThat(rebuilds).isGreaterThan(SEEDS / 10);
  }

  @Test
  void majoritySettlesDifferencesWithoutTheAbsent() {
    for (long seed = 0; seed < SEEDS; seed++) {
      ResultSimulation run = new ResultSimulation(seed, Mistake.NONE, false);
      assertThat(run.finishes(run.minority())).as("seed %d", seed).isTrue();
      assertThat(run.finishes(0) && run.isSafe()).as("after their return, seed %d", seed).isTrue();
    }
  }

  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void everyRuleIsNeeded(Mistake mistake) {
    assertThat(
            LongStream.range(0, SEEDS)
                .allMatch(
                    seed -> new ResultSimulation(seed, mistake, true).runWithFaults().isSafe()))
        .isFalse();
  }
}
