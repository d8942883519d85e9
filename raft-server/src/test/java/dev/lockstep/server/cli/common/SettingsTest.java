package dev.lockstep.server.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings of a node by file and environment: what counts, and how mistakes are told. */
final class SettingsTest {
  /** Everything that a node needs, and an election timeout that ends the start with a message. */
  private static final String COMPLETE =
      """
      # A node
      cluster = c
      node = n1
      members = n1=127.0.0.1:7101:7001
        data =  unused\s

      election-timeout-millis = 5
      """;

  @TempDir private Path directory;

  @Test
  void fileGivesWhatFlagsDoNot() throws IOException {
    assertRefused(start(COMPLETE, Map.of()), "election timeout of 5 ms", "n1.properties, line 7");
  }

  @Test
  void environmentCountsMoreThanTheFileAndFlagsMost() throws IOException {
    Map<String, String> environment = Map.of("LOCKSTEP_ELECTION_TIMEOUT_MILLIS", "6");

    assertRefused(
        start(COMPLETE, environment),
        "election timeout of 6 ms",
        "variable LOCKSTEP_ELECTION_TIMEOUT_MILLIS");
    CommandRun flag = start(COMPLETE, environment, "--election-timeout-millis=7");
    assertRefused(flag, "election timeout of 7 ms");
    assertThat(flag.err()).doesNotContain("line", "variable");
  }

  @Test
  void otherCommandsTakeTheDatabaseFromTheEnvironmentUnlessAFlagNamesIt() {
    Map<String, String> environment = Map.of("LOCKSTEP_DATABASE", "books");
    String data = "--data=" + directory;

    assertThat(CommandRun.in(environment, "rebuild", data).err()).contains("with database books");
    assertThat(CommandRun.in(environment, "rebuild", data, "--database=films").err())
        .contains("with database films");
    assertThat(CommandRun.in(Map.of("LOCKSTEP_DATABASE", " "), "rebuild", data).err())
        .contains("with database shop");
  }

  @Test
  void environmentCanNameTheFile() throws IOException {
    Path file = Files.writeString(directory.resolve("n1.properties"), COMPLETE);

    assertRefused(
        CommandRun.in(Map.of("LOCKSTEP_CONFIG", file.toString()), "start"),
        "election timeout of 5 ms");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "snapshot-entires = 5 | line 8: 'snapshot-entires' is not a setting; did you mean"
            + " snapshot-entries?",
        "--node = n2 | line 8: '--node' is not a setting",
        "config = other | line 8: 'config' is not a setting",
        "help = true | line 8: 'help' is not a setting",
        "cluster | line 8 is not of the form name = value",
        "node = n2 | line 8: 'node' is already set at",
        "snapshot-entries = many | 'many' is not a long (",
      })
  void mistakesAreToldWithTheirLine(String line, String told) throws IOException {
    assertRefused(start(COMPLETE + line, Map.of()), told, "line 8");
  }

  @Test
  void lineThatIsNoSettingIsNotRepeated() throws IOException {
    CommandRun run = start(COMPLETE + "admin-password: S3cret", Map.of());

    assertRefused(run, "line 8");
    assertThat(run.err()).doesNotContain("S3cret");
  }

  @Test
  void fileBeyondTheLimitIsRefused() throws IOException {
    assertRefused(start("#".repeat(SettingsFile.BYTES_MAX + 1), Map.of()), "at most 1048576 bytes");
  }

  @Test
  void byteOrderMarkIsNoPartOfTheFirstLine() throws IOException {
    assertRefused(start("\uFEFF" + COMPLETE, Map.of()), "election timeout of 5 ms");
  }

  /** The same number may stand at several places, and in another unit than the limit. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "connections-max = 0",
        "transaction-turn-millis = 0",
        "write-kib-max = 1000000",
        "snapshot-log-mib = -1",
        "checkpoint-millis = 0",
        "http-port = 99999"
      })
  void numbersThatAreNotAllowedAreToldWithTheirLine(String line) throws IOException {
    String settings =
        COMPLETE.replace("= 5\n", "= 500\n")
            + "slow-statement-millis = 0\nbind = 127.0.0.1\n"
            + line;

    assertRefused(start(settings, Map.of()), "--" + line.replace("=", "of"), ", line 10)");
  }

  @Test
  void unknownVariableIsTold() throws IOException {
    assertRefused(
        start(COMPLETE, Map.of("LOCKSTEP_SNAPSHOT_ENTRY", "1")),
        "variable LOCKSTEP_SNAPSHOT_ENTRY",
        "did you mean LOCKSTEP_SNAPSHOT_ENTRIES?");
  }

  @Test
  void variablesOfOthersAndEmptyOnesAreNoSettings() throws IOException {
    Map<String, String> environment =
        Map.of(
            "LOCKSTEP_PORT", "tcp://10.0.0.1:7400",
            "LOCKSTEP_PORT_7400_TCP_ADDR", "10.0.0.1",
            "LOCKSTEP_CLIENTS_SERVICE_HOST", "10.0.0.1",
            "LOCKSTEP_SERVICE_PORT_CLIENTS", "7400",
            "LOCKSTEP_HOME", "/opt/lockstep",
            "LOCKSTEP_ELECTION_TIMEOUT_MILLIS", "");

    assertRefused(start(COMPLETE, environment), "election timeout of 5 ms");
  }

  @Test
  void missingFileIsTold() {
    assertRefused(CommandRun.of("start", "--config", "/nowhere"), "there is no file /nowhere");
  }

  @Test
  void helpNeedsNoFile() {
    assertThat(CommandRun.of("start", "--config", "/nowhere", "--help").exitCode()).isZero();
    assertThat(CommandRun.of("start", "-h", "--config", "/nowhere").exitCode()).isZero();
    assertThat(CommandRun.in(Map.of("LOCKSTEP_DAT", "d"), "start", "--version").exitCode())
        .isZero();
  }

  private CommandRun start(String settings, Map<String, String> environment, String... flags)
      throws IOException {
    Path file = Files.writeString(directory.resolve("n1.properties"), settings);
    String[] args = Arrays.copyOf(flags, flags.length + 3);
    System.arraycopy(flags, 0, args, 3, flags.length);
    args[0] = "start";
    args[1] = "--config";
    args[2] = file.toString();
    return CommandRun.in(environment, args);
  }

  private static void assertRefused(CommandRun run, String... told) {
    assertThat(run.err()).contains(told).hasLineCount(1);
    assertThat(run.exitCode()).isEqualTo(2);
  }
}
