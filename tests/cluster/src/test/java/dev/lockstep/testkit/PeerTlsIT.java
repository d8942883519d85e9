package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.node.Secret;
import dev.lockstep.server.tls.NodeTls;
import dev.lockstep.server.tls.TlsException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that know each other by their certificates, or by a secret. */
@Tag("slow")
final class PeerTlsIT {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final TestAuthority authority = new TestAuthority("nodes");
  private final TestAuthority foreign = new TestAuthority("somebody");
  private final Map<String, NodeTls> certificates = new ConcurrentHashMap<>();

  @TempDir Path directory;
  private LocalCluster cluster;

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void nodeIsLetInAsSoonAsItsCertificateIsSignedByTheNodesAuthority() throws Exception {
    cluster =
        LocalCluster.start(
            directory, 3, node -> withCertificate(node, isLast(node) ? foreign : authority));

    assertThat(cluster.awaitLeader(PATIENCE)).isNotEqualTo("n3");
    assertThat(cluster.status("n3").leader()).isEmpty();

    authority.node(filesOf("n3"), "n3");
    certificates.get("n3").readIfChanged();

    awaitLeaderKnownAt("n3");
    // Renewing the certificates of all nodes keeps the open connections working.
    for (String node : cluster.running()) {
      authority.node(filesOf(node), node);
      certificates.get(node).readIfChanged();
    }
    String old = cluster.awaitLeader(PATIENCE);
    cluster.kill(old);
    cluster.start(old);
    awaitLeaderKnownAt(old);
  }

  @Test
  void nodeWithoutCertificateIsNotLetIn() throws Exception {
    cluster =
        LocalCluster.start(
            directory, 3, node -> isLast(node) ? node : withCertificate(node, authority));

    assertThat(cluster.awaitLeader(PATIENCE)).isNotEqualTo("n3");
    assertThat(cluster.status("n3").leader()).isEmpty();
  }

  @Test
  void nodeWithoutTheClustersSecretIsNotLetIn() throws Exception {
    NodeSecurity secret = new NodeSecurity(null, new Secret("open sesame"), null, false);
    cluster =
        LocalCluster.start(directory, 3, node -> isLast(node) ? node : node.withSecurity(secret));

    assertThat(cluster.awaitLeader(PATIENCE)).isNotEqualTo("n3");
    assertThat(cluster.status("n3").leader()).isEmpty();
  }

  private static boolean isLast(NodeConfig node) {
    return node.node().equals("n3");
  }

  private void awaitLeaderKnownAt(String node) {
    await().atMost(PATIENCE).until(() -> !cluster.status(node).leader().isEmpty());
  }

  private NodeConfig withCertificate(NodeConfig node, TestAuthority signer) {
    return node.withSecurity(
        NodeSecurity.of(certificates.computeIfAbsent(node.node(), id -> open(id, signer))));
  }

  private NodeTls open(String node, TestAuthority signer) {
    try {
      return NodeTls.open(signer.node(Files.createDirectories(filesOf(node)), node));
    } catch (TlsException e) {
      throw new IllegalStateException(e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path filesOf(String node) {
    return directory.resolve("tls").resolve(node);
  }
}
