package dev.lockstep.server.node.runtime;

import dev.lockstep.server.net.ClientListener;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.request.NodePools;
import dev.lockstep.server.request.ServiceOptions;
import dev.lockstep.server.state.NewerFormatException;
import dev.lockstep.server.state.StateDamagedException;
import dev.lockstep.sql.runtime.connection.SqliteVersion;
import java.io.IOException;
import java.net.BindException;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An open node: the client port, and the threads and memory that it lends to its {@link Database}.
 * Thread-safe.
 */
public final class Node {
  private static final Logger LOG = LoggerFactory.getLogger(Node.class);

  private final NodeContext context;
  private final CloseStack resources = new CloseStack();

  private Database database;
  private ClientListener listener;
  private boolean stopped;

  private Node(NodeContext context) {
    this.context = context;
  }

  /**
   * Opens a node. It accepts clients on return, but may not know a leader yet.
   *
   * @param condemned why the stored state must not be served; null to serve it
   * @throws StateDamagedException if the database file cannot be read
   * @throws NodeStartException if the node cannot start; all resources are released then
   */
  public static Node open(NodeContext context, String condemned) throws NodeStartException {
    NodeConfig config = context.config();
    Node node = new Node(context);
    try {
      node.openParts(condemned);
    } catch (BindException e) {
      node.release();
      throw new NodeStartException(
          NodeStartException.Reason.ADDRESS_NOT_AVAILABLE, e.getMessage(), e);
    } catch (StateDamagedException e) {
      node.release();
      throw e;
    } catch (NewerFormatException e) {
      node.release();
      throw new NodeStartException(
          NodeStartException.Reason.NEWER_FORMAT,
          "node " + config.node() + " cannot start: " + e.getMessage(),
          e);
    } catch (IOException | SQLException | RuntimeException e) {
      node.release();
      throw new NodeStartException(
          NodeStartException.Reason.FAILED,
          "node " + config.node() + " cannot start: " + e.getMessage(),
          e);
    }
    LOG.info(
        "node {} of cluster {} serves database {} at {}:{}",
        config.node(),
        config.cluster(),
        config.database(),
        ComponentOptions.bindHost(config),
        node.clientPort());
    return node;
  }

  private void openParts(String condemned) throws IOException, SQLException {
    ServiceOptions options =
        ComponentOptions.service(
            context.config(), context.members(), context.directory(), SqliteVersion.requireSafe());
    NodePools pools = NodePools.open(options.limits());
    database = new Database(context, options, pools);
    // Resources are closed in reverse order, so each thread pool stops before the database layer
    // that its tasks use.
    resources.push(database::closeStorage);
    resources.push(pools::stopTimer);
    resources.push(database::closeLog);
    resources.push(pools::stopWorkers);
    resources.push(database::closeService);
    database.open(condemned);
    listener =
        resources.push(
            ClientListener.open(ComponentOptions.listener(context.config()), database.service()));
    context.members().clientPort(listener.port());
    database.start(listener);
  }

  public Database database() {
    return database;
  }

  public int clientPort() {
    return listener.port();
  }

  /** Transfers the leadership, answers pending requests, and releases everything. Idempotent. */
  public synchronized void stop() {
    if (stopped) {
      return;
    }
    LOG.info("node {} stops", context.config().node());
    listener.stopAccepting();
    database.drain();
    release();
  }

  /** Simulates a crash for tests: disconnects clients, and transfers no leadership. Idempotent. */
  public synchronized void kill() {
    if (stopped) {
      return;
    }
    listener.close();
    database.log().abandon();
    release();
  }

  private void release() {
    stopped = true;
    resources.close();
  }
}
