package dev.lockstep.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.connection.SqliteVersion;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Wrong options and values: exit code 2, and one line that names what is wrong. */
final class MainTest {
  private static final String MEMBER = "n1=127.0.0.1:7101:7001";

  static Stream<Arguments> wrong() {
    return Stream.of(
        wrong("Missing required subcommand"),
        wrong("'begin'", "begin"),
        wrong("'stat'; did you mean start?", "stat"),
        wrong("did you mean --members?", start(MEMBER, "--member", MEMBER)),
        wrong("'--clustr'; did you mean --cluster?", "start", "--clustr", "c"),
        wrong("'--dat'; did you mean --data?", "start", "--node=n1", "--dat=d"),
        wrong("--colour", start(MEMBER, "--colour", "red")),
        wrong("--members", "start", "--cluster", "c", "--node", "n1", "--data", "unused"),
        wrong("--data", "start", "--cluster", "c", "--node", "n1", "--members", MEMBER),
        wrong("--cluster", "start", "--node", "n1", "--members", MEMBER, "--data", "unused"),
        wrong("--snapshot-entries", start(MEMBER, "--snapshot-entries", "many")),
        wrong("--snapshot-entries of -1", start(MEMBER, "--snapshot-entries=-1")),
        wrong("--snapshot-log-mib of -1", start(MEMBER, "--snapshot-log-mib=-1")),
        wrong("--snapshot-mib-per-second of 0", start(MEMBER, "--snapshot-mib-per-second", "0")),
        wrong("--http-port of 99999", start(MEMBER, "--http-port", "99999")),
        wrong("--http-port of -1", start(MEMBER, "--http-port=-1")),
        wrong("election timeout of 5 ms", start(MEMBER, "--election-timeout-millis", "5")),
        wrong("database name '../x'", start(MEMBER, "--database", "../x")),
        wrong("'n1' is not of the form id=host:raftPort:clientPort", start("n1")),
        wrong("'n1=127.0.0.1:7101' is not of the form", start("n1=127.0.0.1:7101")),
        wrong("'http' is not a port", start("n1=127.0.0.1:7101:http")),
        wrong("raft port 70000", start("n1=127.0.0.1:70000:7001")),
        wrong("raft port 0", start("n1=127.0.0.1:0:7001")),
        wrong("client port -1", start("n1=127.0.0.1:7101:-1")),
        wrong("n1 has no host", start("n1=:7101:7001")),
        wrong("--bind 0.0.0.0", start("n1=0.0.0.0:7101:7001")),
        wrong("node name 'n 1'", start(MEMBER + ",n 1=127.0.0.1:7102:7002")),
        wrong("member '' is not of the form", start(MEMBER + ",,n2=127.0.0.1:7102:7002")),
        wrong("member n1 given twice", start(MEMBER + ",n1=127.0.0.1:7102:7002")),
        wrong("member n2: address given twice", start(MEMBER + ",n2=127.0.0.1:7101:7002")),
        wrong("n1: address given twice", start("n1=127.0.0.1:7101:7101")),
        wrong("node n1 is not among the members [n2]", start("n2=127.0.0.1:7101:7001")),
        wrong("without a login", start("n1=192.0.2.1:7101:7001")),
        wrong("could take part as a node", start("n1=192.0.2.1:7101:7001", "--bind", "127.0.0.1")),
        wrong("--checkpoint-commands of 0", start(MEMBER, "--checkpoint-commands", "0")),
        wrong("--checkpoint-millis of -1", start(MEMBER, "--checkpoint-millis=-1")),
        wrong("--transaction-steps-max of -1", start(MEMBER, "--transaction-steps-max=-1")),
        wrong("--transaction-turn-millis", start(MEMBER, "--transaction-turn-millis", "1s")),
        wrong("--data", "rebuild"),
        wrong("'127.0.0.1' is not of the form HOST:PORT", "verify", "127.0.0.1"),
        wrong("give one HOST:PORT", "verify", "127.0.0.1:1,127.0.0.1:2"),
        wrong("HOST:PORT", "verify"),
        wrong("'127.0.0.1' is not of the form HOST:PORT", "status", "127.0.0.1"),
        wrong("'127.0.0.1:70000' is not of the form HOST:PORT", "status", "127.0.0.1:70000"),
        wrong("--timeout-millis of -5", "status", "127.0.0.1:1", "--timeout-millis=-5"),
        wrong("--timeout-millis of 0", "verify", "127.0.0.1:1", "--timeout-millis=0"),
        wrong("--timeout-millis of -5", "doctor", "127.0.0.1:1", "--timeout-millis=-5"),
        wrong("--timeout-millis of -5", "diagnostics", "127.0.0.1:1", "f", "--timeout-millis=-5"),
        wrong("--wait-seconds -5", "member", "list", "127.0.0.1:1", "--wait-seconds=-5"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("wrong")
  void wrongUsageIsToldInOneLine(String named, String[] args) {
    CommandRun run = CommandRun.of(args);

    assertThat(run.err()).startsWith("lockstep: ").contains(named).endsWith(System.lineSeparator());
    assertThat(run.err().lines()).hasSize(1);
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.out()).isEmpty();
  }

  static Stream<Arguments> withPasswords() {
    String url = "jdbc:lockstep://127.0.0.1:1/shop?user=ann&password=S3cret";
    return Stream.of(
        wrong("'--password'; did you mean", "status", "127.0.0.1:1", "--password=S3cret"),
        wrong("'--password'; did you mean", "verify", "127.0.0.1:1", "--password", "S3cret"),
        wrong("'--password'", "verify", "127.0.0.1:1", "--password S3cret"),
        wrong("'--password'", "verify", "--password=S3cret"),
        wrong("'-p...'", "verify", "127.0.0.1:1", "-pS3cret"),
        wrong("argument at index 4", "verify", "127.0.0.1:1", "--user", "ann", "S3cret"),
        wrong("argument at index 0", url),
        wrong("HOST:PORT alone", "status", url),
        wrong("HOST:PORT alone", "status", "ann:S3cret@127.0.0.1:1"));
  }

  /** What a command says ends up in the logs of cron and of containers. */
  @ParameterizedTest(name = "{0}")
  @MethodSource("withPasswords")
  void passwordInAWrongPlaceIsNotRepeated(String named, String[] args) {
    CommandRun run = CommandRun.of(args);

    assertThat(run.err()).contains(named).doesNotContain("S3cret");
    assertThat(run.exitCode()).isEqualTo(2);
  }

  /** A supervisor that restarts nodes must be able to tell this failure from a wrong option. */
  @Test
  void certificateThatCannotBeUsedNowHasACodeOfItsOwn() {
    String[] tls = {"--tls-cert", "renewed.crt", "--tls-key", "node.key", "--tls-ca", "ca.crt"};

    CommandRun run = CommandRun.of(start(MEMBER, tls));

    assertThat(run.err()).isEqualToIgnoringNewLines("lockstep: TLS: renewed.crt: does not exist");
    assertThat(run.exitCode()).isEqualTo(5);
  }

  @Test
  void helpNamesTheOptionsAndTheExitCodes() {
    assertThat(CommandRun.of("start", "--help").out()).contains("--members", "--data");
    CommandRun help = CommandRun.of("--help");

    assertThat(help.exitCode()).isZero();
    assertThat(help.out()).contains("start", "status", "a port is in use", "data directory");
  }

  @Test
  void versionIsPrinted() throws Exception {
    CommandRun run = CommandRun.of("--version");

    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).startsWith("lockstep ");
    assertThat(run.out().lines())
        .contains("data format 7", "SQLite " + SqliteVersion.requireSafe());
  }

  private static Arguments wrong(String named, String... args) {
    return Arguments.of(named, args);
  }

  private static String[] start(String members, String... more) {
    String[] first = {
      "start", "--cluster", "c", "--node", "n1", "--data", "unused", "--members", members
    };
    return Stream.concat(Stream.of(first), Stream.of(more)).toArray(String[]::new);
  }
}
