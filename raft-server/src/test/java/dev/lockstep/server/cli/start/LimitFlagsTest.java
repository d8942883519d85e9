package dev.lockstep.server.cli.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.server.node.NodeLimits;
import dev.lockstep.server.node.WorkLimits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class LimitFlagsTest {
  private static NodeLimits limits(String... flags) {
    return CommandLine.populateCommand(new LimitFlags(), flags).limits();
  }

  @Test
  void withoutFlagsTheyAreTheDefaults() {
    assertThat(limits()).isEqualTo(NodeLimits.DEFAULT);
  }

  @Test
  void eachFlagReachesItsSetting() {
    assertThat(
            limits(
                "--connections-max=1",
                "--requests-per-connection-max=2",
                "--handshake-millis-max=3",
                "--writes-waiting-max=4",
                "--writes-waiting-mib-max=5",
                "--workers-max=6",
                "--work-queue-max=7",
                "--readers-max=8",
                "--results-per-connection-max=9",
                "--result-idle-millis-max=10",
                "--result-mib-max=11",
                "--statement-millis-max=12",
                "--write-kib-max=13",
                "--database-mib-max=14",
                "--wal-mib-max=65",
                "--temporary-mib-max=66",
                "--slow-statement-millis=15",
                "--slow-statement-parameters"))
        .isEqualTo(
            new NodeLimits(
                1,
                2,
                3,
                4,
                5 << 20,
                6,
                7,
                8,
                9,
                10,
                new WorkLimits(12, 13 << 10, 11 << 20, 14 << 20, 15, true, 65 << 20, 66 << 20)));
  }

  @ParameterizedTest
  @CsvSource({
    "--connections-max=0, --connections-max of 0",
    "--requests-per-connection-max=-1, --requests-per-connection-max of -1",
    "--handshake-millis-max=0, --handshake-millis-max of 0",
    "--writes-waiting-max=0, --writes-waiting-max of 0",
    "--writes-waiting-mib-max=0, --writes-waiting-mib-max of 0",
    "--workers-max=0, --workers-max of 0",
    "--work-queue-max=0, --work-queue-max of 0",
    "--readers-max=0, --readers-max of 0",
    "--results-per-connection-max=0, --results-per-connection-max of 0",
    "--result-idle-millis-max=0, --result-idle-millis-max of 0",
    "--result-mib-max=9223372036854775807, --result-mib-max of 9223372036854775807",
    "--write-kib-max=0, --write-kib-max of 0",
    "--write-kib-max=1000000, --write-kib-max of 1000000: from 1 to 35840",
    "--statement-millis-max=-1, --statement-millis-max of -1",
    "--database-mib-max=-1, --database-mib-max of -1",
    "--slow-statement-millis=-1, --slow-statement-millis of -1",
  })
  void whatIsNotAllowedIsNamed(String flag, String message) {
    assertThatThrownBy(() -> limits(flag))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }
}
