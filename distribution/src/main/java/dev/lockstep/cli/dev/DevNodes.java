package dev.lockstep.cli.dev;

import dev.lockstep.server.node.LockstepNode;
import dev.lockstep.server.node.NodeConfig;
import dev.lockstep.server.node.NodeStartException;
import dev.lockstep.web.demo.NodeControl;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The nodes of {@code lockstep dev}, which the console can stop and start. Thread-safe: one node
 * starts or stops at a time.
 */
final class DevNodes implements NodeControl, AutoCloseable {
  /** Shorter than in production, so that the console soon lists a follower that was stopped. */
  private static final Duration HISTORY_INTERVAL = Duration.ofSeconds(5);

  private final List<NodeConfig> configs;
  private final Map<String, LockstepNode> running = new ConcurrentHashMap<>();
  private boolean closed;

  DevNodes(List<NodeConfig> configs) {
    this.configs = List.copyOf(configs);
  }

  void startAll() throws NodeStartException {
    for (NodeConfig config : configs) {
      startUnlessRunning(config);
    }
  }

  private synchronized void startUnlessRunning(NodeConfig config) throws NodeStartException {
    if (!closed && !isRunning(config.node())) {
      LockstepNode node = LockstepNode.start(config);
      running.put(config.node(), node);
      node.recordHistory(HISTORY_INTERVAL);
    }
  }

  @Override
  public List<String> ids() {
    return configs.stream().map(NodeConfig::node).toList();
  }

  @Override
  public boolean isRunning(String id) {
    return running.containsKey(id);
  }

  @Override
  public void start(String id) throws IOException {
    try {
      startUnlessRunning(configs.get(ids().indexOf(id)));
    } catch (NodeStartException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public synchronized void kill(String id) {
    LockstepNode node = running.remove(id);
    if (node != null) {
      node.kill();
    }
  }

  /** Whether any running node reports the standard SQL mode. */
  synchronized boolean hasStandardMode() {
    return running.values().stream()
        .anyMatch(node -> "standard".equals(node.status().values().get("setting.sqlMode")));
  }

  @Override
  public synchronized void close() {
    closed = true;
    running.values().forEach(LockstepNode::stop);
    running.clear();
  }
}
