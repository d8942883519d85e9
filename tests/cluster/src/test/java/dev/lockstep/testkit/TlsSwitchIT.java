package dev.lockstep.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeSecurity;
import dev.lockstep.server.tls.NodeTls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application that runs on while its cluster begins or ends to speak TLS. */
@Tag("slow")
final class TlsSwitchIT {
  @TempDir private Path directory;
  private final TestAuthority authority = new TestAuthority("node");
  private boolean tls;

  @Test
  void driversFollowNodesToTlsAndBack() throws Exception {
    try (LocalCluster node = LocalCluster.start(directory, 1, this::secured)) {
      for (boolean next : new boolean[] {true, false, true}) {
        node.awaitLeader(Duration.ofMinutes(5));
        assertAnswers(node.jdbcUrl());
        node.stop("n1");
        tls = next;
        node.start("n1");
      }
      node.awaitLeader(Duration.ofMinutes(5));
      assertAnswers(node.jdbcUrl());
    }
  }

  private static void assertAnswers(String url) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url)) {
      assertThat(connection.isValid(60)).isTrue();
    }
  }

  private NodeConfig secured(NodeConfig config) {
    if (!tls) {
      return config;
    }
    try {
      NodeTls certificates = NodeTls.open(authority.node(directory, config.node()));
      return config.withSecurity(new NodeSecurity(certificates, null, null, false));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
