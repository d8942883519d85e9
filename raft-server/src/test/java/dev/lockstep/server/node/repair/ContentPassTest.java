package dev.lockstep.server.node.repair;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.command.Digest;
import dev.lockstep.server.compare.CheckpointReport;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ContentPassTest {
  /** Each slice is written as its place, a dash, and the next place. */
  @ParameterizedTest
  @CsvSource({
    "-, true",
    "-a a-b b-, true",
    "-a a-b a-c c-, true",
    "-a b- -a a-, true",
    "-a a-b, false",
    "-a b-, false",
    "a-b b-, false"
  })
  void onlySlicesWithoutAGapCompleteAPass(String slices, boolean expected) {
    ContentPass pass = new ContentPass();
    boolean complete = false;
    long index = 0;
    for (String slice : slices.split(" ")) {
      String[] ends = slice.split("-", -1);
      complete =
          pass.add(
              new CheckpointReport(
                  ++index,
                  Digest.ZERO,
                  Digest.ZERO,
                  "",
                  ends[0].getBytes(UTF_8),
                  ends[1].getBytes(UTF_8)));
    }

    assertThat(complete).isEqualTo(expected);
  }
}
