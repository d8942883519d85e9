package dev.lockstep.server.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TermStartsTest {
  private final TermStarts starts = TermStarts.NONE.with(1, 1).with(3, 10).with(7, 50);

  @Test
  void stateFitsUnlessItReachesIntoALaterTerm() {
    assertThat(starts.mismatch(0, 0)).isEmpty();
    assertThat(starts.mismatch(9, 1)).isEmpty();
    assertThat(starts.mismatch(49, 3)).isEmpty();
    assertThat(starts.mismatch(1_000, 7)).isEmpty();

    assertThat(starts.mismatch(10, 1))
        .contains("it is at index 10 of term 1, but their term 3 begins at index 10");
    assertThat(starts.mismatch(12, 2)).isPresent();
  }

  @Test
  void replayChangesNothing() {
    assertThat(starts.with(3, 20)).isSameAs(starts);
    assertThat(starts.withAll(TermStarts.parse("1=1 3=10"))).isSameAs(starts);
  }

  @Test
  void termsOfLostEntriesGiveWayToThoseOfTheLog() {
    assertThat(starts.with(8, 40).text()).isEqualTo("1=1 3=10 8=40");
    assertThat(starts.with(5, 60).text()).isEqualTo("1=1 3=10 5=60");
  }

  @Test
  void onlyTheLatestTermsAreKept() {
    TermStarts many = TermStarts.NONE;
    for (int term = 1; term <= 500; term++) {
      many = many.with(term, 10L * term);
    }

    assertThat(many.text()).startsWith("401=4010 ").endsWith(" 500=5000");
    assertThat(many.mismatch(15, 1)).isEmpty();
  }

  /** A wrong start would condemn the state of each member that gets this file in a snapshot. */
  @Test
  void fileWithAChangedDigitSaysNothing(@TempDir Path directory) throws IOException {
    starts.writeIn(directory);
    Path file = directory.resolve(TermStarts.FILE);
    Files.writeString(file, Files.readString(file).replace("7=50", "7=40"));

    assertThat(TermStarts.readIn(directory).mismatch(45, 3)).isEmpty();
  }

  @Test
  void missingOrDamagedFileSaysNothing(@TempDir Path directory) throws IOException {
    assertThat(TermStarts.readIn(directory).text()).isEmpty();
    starts.writeIn(directory);
    assertThat(TermStarts.readIn(directory).text()).isEqualTo("1=1 3=10 7=50");

    for (String damaged : new String[] {"1=1 3=10 7=5", "1=1 3=x\n", "\n", ""}) {
      Files.writeString(directory.resolve(TermStarts.FILE), damaged);
      assertThat(TermStarts.readIn(directory).text()).isEmpty();
    }
  }
}
