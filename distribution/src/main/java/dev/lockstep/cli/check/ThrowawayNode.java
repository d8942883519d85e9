package dev.lockstep.cli.check;

import dev.lockstep.server.cli.start.SqlModeFlag;
import dev.lockstep.server.disk.TemporaryDirectory;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;

/**
 * A node on free loopback ports, whose data is deleted at the end. After Ctrl-C, a shutdown hook
 * does that from its own thread.
 */
final class ThrowawayNode implements AutoCloseable {
  static final String ADMINISTRATOR = "throwaway_administrator";

  private static final String HOST = "127.0.0.1";

  private final TemporaryDirectory directory;
  private final Thread hook = new Thread(this::discard, "lockstep-stop");
  private LockstepNode node;
  private boolean discarded;

  ThrowawayNode() throws IOException {
    directory = TemporaryDirectory.create("lockstep-check");
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /** Starts the node, and returns its JDBC URL. */
  synchronized String start(SqlModeFlag mode) throws IOException, NodeStartException {
    if (discarded) {
      throw new IOException("interrupted");
    }
    node =
        LockstepNode.start(
            new NodeConfig("check", "n1", List.of(member()), directory.path())
                .withStandardMode(mode == SqlModeFlag.STANDARD));
    return "jdbc:lockstep://%s:%s/%s?loginTimeout=300s"
        .formatted(HOST, node.clientPort(), NodeConfig.DEFAULT_DATABASE);
  }

  /**
   * Creates an administrator, and connects as that user. A database without one would refuse the
   * roles that migrations create.
   */
  static Connection connect(String url) throws SQLException {
    String password = UUID.randomUUID().toString();
    try (Connection anonymous = DriverManager.getConnection(url);
        Statement statement = anonymous.createStatement()) {
      statement.execute("CREATE USER " + ADMINISTRATOR + " SUPERUSER PASSWORD '" + password + "'");
    }
    return DriverManager.getConnection(url, ADMINISTRATOR, password);
  }

  private static NodeConfig.Member member() throws IOException {
    InetAddress loopback = InetAddress.getByName(HOST);
    try (ServerSocket raft = new ServerSocket(0, 1, loopback);
        ServerSocket clients = new ServerSocket(0, 1, loopback)) {
      return new NodeConfig.Member("n1", HOST, raft.getLocalPort(), clients.getLocalPort());
    }
  }

  private synchronized void discard() {
    if (!discarded) {
      discarded = true;
      try (directory) {
        if (node != null) {
          node.kill();
        }
      }
    }
  }

  @Override
  public void close() {
    discard();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // The JVM is shutting down already.
    }
  }
}
