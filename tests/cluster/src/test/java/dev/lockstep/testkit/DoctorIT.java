package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.cli.Main;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.tls.NodeTls;
import dev.lockstep.server.tls.TlsFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code lockstep doctor} says of certificates and ports. */
@Tag("slow")
final class DoctorIT {
  /** Longer than a busy machine delays a TLS handshake, so that the first leader stays. */
  private static final int ELECTION_TIMEOUT_MILLIS = 5_000;

  private final TestAuthority authority = new TestAuthority("nodes");
  @TempDir private Path directory;

  private static String doctor(Object... args) {
    StringWriter out = new StringWriter();
    String[] all = new String[args.length + 1];
    all[0] = "doctor";
    for (int i = 0; i < args.length; i++) {
      all[i + 1] = args[i].toString();
    }
    Main.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(out)).execute(all);
    return out.toString();
  }

  private Path settings(TlsFiles tls, String host) throws IOException {
    List<Integer> ports = FreePorts.find(2);
    return Files.writeString(
        directory.resolve("node.properties"),
        """
        node = n1
        members = n1=%s:%d:%d,n2=127.0.0.3:7410:7400
        tls-cert = %s
        tls-key = %s
        tls-ca = %s
        """
            .formatted(
                host, ports.get(0), ports.get(1), tls.certificate(), tls.key(), tls.authority()));
  }

  @Test
  void addressThatTheNodeCannotHaveIsFoundBeforeTheStart() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Path settings =
          Files.writeString(
              directory.resolve("taken.properties"),
              "node = n1\naddress = 127.0.0.1:%d:%d\n"
                  .formatted(FreePorts.find(1).get(0), taken.getLocalPort()));
      assertThat(doctor("--config", settings))
          .contains("clients port " + taken.getLocalPort() + " at 127.0.0.1 is in use")
          .contains("0 bad, 1 warning");
    }
    // The node's own name resolves to loopback, as a host name does on Debian. The other address is
    // not contacted.
    Path hidden =
        Files.writeString(
            directory.resolve("hidden.properties"),
            "node = n1\nmembers = n1=localhost:7410:7400, n2=192.0.2.1:7410:7400\n");
    assertThat(doctor("--config", hidden))
        .contains("BAD      address      localhost stands for 127.0.0.1 here")
        .contains("no other node reaches it");
  }

  /** A node archives without a directory for temporary files. */
  @Test
  void archiveIsNotCalledBadWhereNoTemporaryFileCanBeMade() throws Exception {
    Path settings =
        Files.writeString(directory.resolve("archive.properties"), "archive = s3://bucket/path\n");
    String former = System.setProperty("java.io.tmpdir", directory.resolve("none").toString());
    try {
      assertThat(doctor("--config", settings))
          .contains("warning  archive      not examined: no file can be made in ")
          .contains("0 bad, 1 warning");
    } finally {
      System.setProperty("java.io.tmpdir", former);
    }
  }

  @Test
  void filesThatNodesWouldRefuseAreFoundBeforeTheStart() throws Exception {
    TlsFiles good = authority.node(directory, "good", Instant.now().plusSeconds(40L * 86_400));
    Files.setPosixFilePermissions(good.key(), PosixFilePermissions.fromString("rw-r-----"));
    assertThat(doctor("--config", settings(good, "localhost")))
        .contains("ok       certificate  its certificate expires at")
        .contains("good.key cannot be read by others")
        .contains("0 bad, 0 warnings");

    Files.setPosixFilePermissions(good.key(), PosixFilePermissions.fromString("rw-r--r--"));
    assertThat(doctor("--config", settings(good, "127.0.0.2")))
        .contains("its certificate is for [localhost, 127.0.0.1], and not for 127.0.0.2")
        .contains("good.key can be read by everybody on this machine")
        .contains("1 bad, 1 warning");

    TlsFiles old = authority.node(directory, "old", Instant.now().minusSeconds(60));
    assertThat(doctor("--config", settings(old, "localhost"))).contains("old.crt: expired at");
    TlsFiles mixed = new TlsFiles(good.certificate(), old.key(), good.authority());
    assertThat(doctor("--config", settings(mixed, "localhost")))
        .contains("old.key: is not the key of the certificate");
    Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
    Path foreign = new TestAuthority("others").node(elsewhere, "x").authority();
    assertThat(
            doctor(
                "--config",
                settings(new TlsFiles(good.certificate(), good.key(), foreign), "localhost")))
        .contains("BAD      certificate")
        .contains("other nodes would refuse it");
  }

  private NodeConfig secured(NodeConfig config) {
    try {
      return config
          .withElectionTimeoutMillis(ELECTION_TIMEOUT_MILLIS)
          .withSecurity(NodeSecurity.of(NodeTls.open(authority.node(directory, config.node()))));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void runningNodesShowTheirCertificatesAndWhomTheyReach() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(directory, 3, this::secured)) {
      awaitRest(cluster);
      TlsFiles own = authority.node(directory, "asking");
      Object[] asking = {
        cluster.jdbcUrl().replaceFirst(".*//([^,/]+).*", "$1"),
        "--tls-cert",
        own.certificate(),
        "--tls-key",
        own.key(),
        "--tls-ca",
        own.authority()
      };
      assertThat(doctor(asking))
          .contains("3 of 3 nodes answer, one leads")
          .contains("BAD      n2           The certificate of n2 expires in")
          .contains("all ports for nodes answer from here")
          .contains("n1, n2, n3 reach each other")
          .contains("3 bad, 0 warnings");

      cluster.stop("n3");
      awaitRest(cluster);
      assertThat(doctor(asking))
          .contains("n3 does not answer")
          .contains("n1, n2 reach each other")
          .doesNotContain("not reach n3", "n3 is not reached")
          .contains("3 bad, 0 warnings");
    }
  }

  /** Waits until the doctor can find no node without a leader. */
  private static void awaitRest(LocalCluster cluster) {
    await()
        .atMost(Duration.ofMinutes(5))
        .untilAsserted(() -> {
          assertThat(cluster.leader()).isPresent();
          for (String id : cluster.running()) {
            assertThat(cluster.status(id).leader()).isNotEmpty();
          }
        });
  }
}
