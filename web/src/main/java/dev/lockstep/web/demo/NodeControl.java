package dev.lockstep.web.demo;

import java.io.IOException;
import java.util.List;

/** Stops and starts the nodes that run in the web port's process. Thread-safe. */
public interface NodeControl {
  /** Returns the ids of all nodes, running or not. */
  List<String> ids();

  /** Does not block, even while a node starts or stops. */
  boolean isRunning(String id);

  /** Stops a node as a crash would, without handing over the leadership. Idempotent. */
  void kill(String id);

  /** Starts a node from its data directory, unless it is running. */
  void start(String id) throws IOException;
}
