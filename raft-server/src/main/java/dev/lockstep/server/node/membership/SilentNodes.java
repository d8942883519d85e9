package dev.lockstep.server.node.membership;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A circuit breaker for questions to other nodes. Once a node has let a connection time out, only
 * one question at a time waits for it, however many databases ask. Thread-safe.
 */
public final class SilentNodes {
  /** A node that nobody has tried for this long gets a fresh start. */
  private static final long MEMORY_NANOS = TimeUnit.SECONDS.toNanos(2);

  private record Silence(long nanos, boolean probed) {}

  private final Map<String, Silence> silent = new HashMap<>();

  /** Whether to ask the node now. If so, report the attempt's end to {@link #tried}. */
  synchronized boolean mayAsk(String node, long nanoTime) {
    Silence known = silent.get(node);
    if (known == null || nanoTime - known.nanos() > MEMORY_NANOS) {
      return true;
    }
    silent.put(node, new Silence(known.nanos(), true));
    return !known.probed();
  }

  synchronized void tried(String node, boolean timedOut, long nanoTime) {
    if (timedOut) {
      silent.put(node, new Silence(nanoTime, false));
    } else {
      silent.remove(node);
    }
  }
}
