package dev.lockstep.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.TestNodes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command line with real ports and directories: exit codes and what the user is told. */
@Tag("slow")
final class MainIT {

  @TempDir Path data;
  private NodeConfig config;

  @BeforeEach
  void configure() throws IOException {
    config = TestNodes.single(data);
  }

  @Test
  void takenClientPortEndsTheStart() throws IOException {
    int port = config.self().clientPort();
    try (ServerSocket taken = listen(port)) {
      assertFailed(start(config), 3, "client port " + taken.getLocalPort() + " at 127.0.0.1");
    }
  }

  @Test
  void takenRaftPortEndsTheStart() throws IOException {
    int port = config.self().raftPort();
    try (ServerSocket taken = listen(port)) {
      assertFailed(start(config), 3, "raft port " + taken.getLocalPort() + " at 127.0.0.1");
    }
  }

  @Test
  void directoryIsNobodysAfterAStartWithTheFlagsOfANodeThatRuns() throws Exception {
    Path other = data.resolve("other");
    try (LockstepNode running = LockstepNode.start(config)) {
      assertThat(running.clientPort()).isPositive();
      NodeConfig mistaken =
          new NodeConfig(config.cluster(), config.node(), config.members(), other);

      assertFailed(start(mistaken), 3, "is in use by another process");
    }
    assertThat(other).doesNotExist();
  }

  @Test
  void unknownHostEndsTheStart() {
    NodeConfig elsewhere = config.withBindHost("host.invalid");

    assertFailed(start(elsewhere), 3, "client address host.invalid: unknown host");
  }

  @Test
  void directoryOfAnotherNodeEndsTheStart() throws Exception {
    LockstepNode.start(config).stop();
    NodeConfig other =
        new NodeConfig("other", config.node(), config.members(), config.dataDirectory());

    assertFailed(start(other), 4, "belongs to node n1 of cluster test, not to node n1 of cluster");
  }

  @Test
  void stateOfANewerVersionEndsTheStart() throws Exception {
    Path file;
    try (LockstepNode node = LockstepNode.start(config)) {
      file = node.databaseFile();
    }
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      statement.execute("UPDATE sqlite_lockstep_state SET format = 99");
    }

    assertFailed(start(config), 4, "is of format 99, and this Lockstep");
  }

  @Test
  void directoryInUseEndsTheStart() throws Exception {
    try (LockstepNode running = LockstepNode.start(config)) {
      assertThat(running.clientPort()).isPositive();
      NodeConfig second = TestNodes.single(data);

      assertFailed(start(second), 4, config.dataDirectory() + " is in use by another process");
    }
  }

  @Test
  void fileInPlaceOfTheDirectoryEndsTheStart() throws IOException {
    Files.writeString(config.dataDirectory(), "a file");

    assertFailed(start(config), 1, config.dataDirectory() + " is a file");
  }

  @Test
  void statusOfARunningNode() throws Exception {
    try (LockstepNode running = LockstepNode.start(config)) {
      TestNodes.awaitLead(running);

      CommandRun run = status(running.clientPort());

      assertThat(run.exitCode()).as(run.err()).isZero();
      assertThat(run.out().lines())
          .contains("node: n1", "cluster: test", "role: LEADER", "leader: n1", "fault: ");
      assertThat(run.err()).isEmpty();
    }
  }

  @Test
  void diagnosticsHoldWhatTheNodeSaysOfItself() throws Exception {
    try (LockstepNode running = LockstepNode.start(config)) {
      TestNodes.awaitLead(running);
      String address = "127.0.0.1:" + running.clientPort();
      Path file = data.resolve("node.zip");

      CommandRun run = CommandRun.of("diagnostics", address, file.toString());

      assertThat(run.exitCode()).as(run.err()).isZero();
      assertThat(Files.getPosixFilePermissions(file))
          .isEqualTo(PosixFilePermissions.fromString("rw-------"));
      try (ZipFile zip = new ZipFile(file.toFile())) {
        assertThat(zip.stream().map(ZipEntry::getName))
            .contains("n1/status.txt", "n1/settings.txt", "n1/threads.txt", "n1/log.txt");
        String threads =
            new String(
                zip.getInputStream(zip.getEntry("n1/threads.txt")).readAllBytes(),
                StandardCharsets.UTF_8);
        assertThat(threads).contains("\"lockstep-timer\"").contains("    at ");
      }
      assertFailed(CommandRun.of("diagnostics", address, file.toString()), 1, "exists already");

      CommandRun doctor =
          CommandRun.of("doctor", address, "--data", config.dataDirectory().toString());
      assertThat(doctor.out())
          .contains("1 of 1 nodes answer, one leads")
          .contains("is of node n1, cluster test")
          .contains("clocks and versions are in order");
    }
  }

  @Test
  void doctorNeedsSomethingToExamine() {
    assertFailed(CommandRun.of("doctor"), 2, "nothing to check");
  }

  @Test
  void statusWhereNobodyListens() {
    assertFailed(status(config.self().clientPort()), 1, "Connection refused");
  }

  @Test
  void statusWhereNobodyAnswers() throws IOException {
    try (ServerSocket silent = listen(0)) {
      String address = "127.0.0.1:" + silent.getLocalPort();

      CommandRun run = CommandRun.of("status", address, "--timeout-millis", "100");

      assertFailed(run, 1, address + ": Read timed out");
    }
  }

  @Test
  void statusOfSomethingElse() throws Exception {
    assertFailed(statusAnsweredBy(""), 1, "the connection was closed before the answer came");
    assertFailed(
        statusAnsweredBy("\0\0\0\50cut"), 1, "the connection was closed before the answer came");
    assertFailed(statusAnsweredBy("SSH-2.0-OpenSSH\r\n"), 1, "frame of 1397966893 bytes");
  }

  /** Asks a server for its status that answers whatever comes with this text and closes. */
  private static CommandRun statusAnsweredBy(String text) throws Exception {
    try (ServerSocket stranger = listen(0)) {
      Thread answering =
          new Thread(() -> {
            try (Socket client = stranger.accept()) {
              // Read the whole request, so that closing the socket does not reset the
              // connection.
              client.getInputStream().read(new byte[1_000]);
              client.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
            } catch (IOException e) {
              throw new IllegalStateException(e);
            }
          });
      answering.start();
      CommandRun run = status(stranger.getLocalPort());
      answering.join();
      return run;
    }
  }

  private static CommandRun start(NodeConfig config) {
    NodeConfig.Member self = config.self();
    return CommandRun.of(
        "start",
        "--cluster=" + config.cluster(),
        "--node=" + config.node(),
        "--bind=" + config.bindHost(),
        "--data=" + config.dataDirectory(),
        "--members=%s=%s:%d:%d"
            .formatted(self.id(), self.host(), self.raftPort(), self.clientPort()));
  }

  private static CommandRun status(int port) {
    return CommandRun.of("status", "--raw", "127.0.0.1:" + port);
  }

  private static ServerSocket listen(int port) throws IOException {
    return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
  }

  private static void assertFailed(CommandRun run, int exitCode, String named) {
    assertThat(run.err()).startsWith("lockstep: ").contains(named);
    assertThat(run.err().lines()).hasSize(1);
    assertThat(run.exitCode()).isEqualTo(exitCode);
    assertThat(run.out()).isEmpty();
  }
}
