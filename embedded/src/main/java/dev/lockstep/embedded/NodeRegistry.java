package dev.lockstep.embedded;

import dev.lockstep.jdbc.spi.EmbeddedNodes.Address;
import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.server.node.Secret;
import dev.lockstep.server.thread.DaemonThreads;
import dev.lockstep.sql.runtime.error.SqlState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The embedded nodes of this process. A node with a data directory stops some time after its last
 * connection closes; an in-memory node runs until the process exits. A shutdown hook stops all
 * nodes. Thread-safe; callers block while any node starts or stops.
 */
final class NodeRegistry {
  static final NodeRegistry INSTANCE = new NodeRegistry(TimeUnit.SECONDS.toMillis(10));

  private static final Logger LOG = LoggerFactory.getLogger(NodeRegistry.class);
  private static final String MEMORY = "memory:";
  private static final long POLL_MILLIS = 500;

  private final long lingerNanos;
  private final Map<String, Running> nodes = new HashMap<>();

  /** Periodically stops idle nodes; null while no node is running. */
  private ScheduledThreadPoolExecutor watch;

  private boolean hooked;

  private static final class Running {
    private final LockstepNode node;
    private final NodeConfig config;

    /** The temporary directory of an in-memory node, deleted when it stops; otherwise null. */
    private final Path temporary;

    /** When the node was last known to be in use. */
    private long usedNanos = System.nanoTime();

    Running(LockstepNode node, NodeConfig config, Path temporary) {
      this.node = node;
      this.config = config;
      this.temporary = temporary;
    }

    boolean isInUse() {
      try {
        return !"0".equals(node.status().values().get("connections"))
            || node.databases().all().stream().anyMatch(database -> database.clients() > 0);
      } catch (RuntimeException e) {
        // Treat the node as in use until the next check. Throwing would cancel the periodic task
        // that stops idle nodes.
        LOG.warn("cannot read the status of the embedded node of {}", config.dataDirectory(), e);
        return true;
      }
    }
  }

  NodeRegistry(long lingerMillis) {
    this.lingerNanos = TimeUnit.MILLISECONDS.toNanos(lingerMillis);
  }

  /**
   * Returns the address of the node for a data location, starting the node if necessary.
   *
   * @param sqliteMode whether a database that is founded now gets SQLite's kind
   * @throws SQLException 08001 if the node fails to start; its resources are released then
   */
  synchronized Address open(String place, boolean sqliteMode) throws SQLException {
    boolean inMemory = place.startsWith(MEMORY);
    Path directory = inMemory ? null : directory(place);
    String key = inMemory ? place : directory.toString();
    Running running = nodes.get(key);
    if (running == null) {
      running = start(place, directory, sqliteMode);
      nodes.put(key, running);
      checkNodes();
    }
    running.usedNanos = System.nanoTime();
    Secret secret = running.config.security().clusterSecret();
    return new Address(
        running.config.self().host(),
        running.node.clientPort(),
        running.config.database(),
        secret == null ? "" : secret.text());
  }

  /** Returns the canonical path of a directory. */
  private static Path directory(String place) throws SQLException {
    try {
      Path directory = Path.of(place).toAbsolutePath().normalize();
      // The directory may not exist yet, so resolve symbolic links in its nearest existing
      // ancestor. The result identifies the node, and must stay the same once the directory is
      // created.
      Path existing = directory;
      while (existing.getParent() != null && !Files.exists(existing)) {
        existing = existing.getParent();
      }
      return existing.toRealPath().resolve(existing.relativize(directory));
    } catch (InvalidPathException | IOException e) {
      throw failed(place, e.getMessage(), e);
    }
  }

  private static Running start(String place, Path directory, boolean sqliteMode)
      throws SQLException {
    Path temporary = null;
    try {
      if (directory == null) {
        temporary = Files.createTempDirectory("lockstep-memory-");
      }
      NodeConfig config =
          EmbeddedDirectory.in(directory == null ? temporary : directory)
              .withStandardMode(!sqliteMode);
      Running running = new Running(LockstepNode.start(config), config, temporary);
      LOG.info("the embedded node of {} runs", place);
      return running;
    } catch (NodeStartException e) {
      delete(temporary);
      throw failed(place, e.getMessage() + advice(e.reason()), e);
    } catch (IOException | RuntimeException e) {
      delete(temporary);
      throw failed(place, e.getMessage(), e);
    }
  }

  private static String advice(NodeStartException.Reason reason) {
    return switch (reason) {
      case DATA_DIRECTORY_IN_USE ->
          "; only one process can use an embedded node. For several processes, run a node with"
              + " 'lockstep start'";
      case ADDRESS_NOT_AVAILABLE -> "; its ports are in embedded.properties of the directory";
      default -> "";
    };
  }

  private static SQLException failed(String place, String why, Exception cause) {
    return new SQLNonTransientConnectionException(
        "the embedded node of " + place + " cannot start: " + why,
        SqlState.UNABLE_TO_CONNECT.code(),
        cause);
  }

  private void checkNodes() {
    if (!hooked) {
      Runtime.getRuntime().addShutdownHook(new Thread(this::stopAll, "lockstep-embedded-end"));
      hooked = true;
    }
    if (watch == null) {
      watch = new ScheduledThreadPoolExecutor(1, DaemonThreads.factory("lockstep-embedded"));
      watch.scheduleWithFixedDelay(
          () -> stopUnused(System.nanoTime()), POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /** Stops the nodes that have been idle too long as of {@code now}, a {@link System#nanoTime}. */
  synchronized void stopUnused(long now) {
    for (Iterator<Running> all = nodes.values().iterator(); all.hasNext(); ) {
      Running running = all.next();
      if (running.temporary != null || running.isInUse()) {
        running.usedNanos = System.nanoTime();
      } else if (now - running.usedNanos > lingerNanos) {
        all.remove();
        stop(running);
      }
    }
    if (nodes.isEmpty() && watch != null) {
      watch.shutdown();
      watch = null;
    }
  }

  /** Stops all nodes, in use or not. */
  synchronized void stopAll() {
    nodes.values().forEach(NodeRegistry::stop);
    nodes.clear();
    if (watch != null) {
      watch.shutdown();
      watch = null;
    }
  }

  /** Returns the number of running nodes, for tests. */
  synchronized int count() {
    return nodes.size();
  }

  private static void stop(Running running) {
    try {
      running.node.stop();
      LOG.info("the embedded node of {} has stopped", running.config.dataDirectory());
    } catch (RuntimeException e) {
      LOG.warn("the embedded node of {} did not stop", running.config.dataDirectory(), e);
    }
    delete(running.temporary);
  }

  private static void delete(Path temporary) {
    if (temporary == null) {
      return;
    }
    try (Stream<Path> files = Files.walk(temporary)) {
      files
          .sorted(Comparator.reverseOrder())
          .forEach(file -> {
            try {
              Files.delete(file);
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          });
    } catch (IOException | UncheckedIOException e) {
      LOG.warn("{} was not deleted", temporary, e);
    }
  }
}
