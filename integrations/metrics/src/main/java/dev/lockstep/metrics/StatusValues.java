package dev.lockstep.metrics;

import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the node's status said when it was last asked: all metrics of one answer are of one moment.
 * Safe for use by several threads.
 */
final class StatusValues {
  private static final Logger LOG = LoggerFactory.getLogger(StatusValues.class);

  /** Null while there is no node. */
  private volatile Supplier<Map<String, String>> status;

  private volatile Map<String, String> values = Map.of();

  void of(Supplier<Map<String, String>> node) {
    status = node;
  }

  /** Asks the node; has nothing if it cannot say, as while its parts are replaced. */
  void refresh() {
    Supplier<Map<String, String>> node = status;
    try {
      values = node == null ? Map.of() : node.get();
    } catch (RuntimeException e) {
      LOG.debug("the node's status is not available", e);
      values = Map.of();
    }
  }

  /** Null if the status did not say. */
  String get(String name) {
    return values.get(name);
  }
}
