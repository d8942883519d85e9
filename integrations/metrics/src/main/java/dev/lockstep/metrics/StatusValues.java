package dev.lockstep.metrics;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A snapshot of a database's status, so that all metrics of one scrape are consistent. Thread-safe.
 */
final class StatusValues {
  private static final Logger LOG = LoggerFactory.getLogger(StatusValues.class);

  private volatile Map<String, String> values = Map.of();

  /** Takes a new snapshot, which is empty if the status is unavailable, as during a rebuild. */
  void refresh(Supplier<Map<String, String>> source) {
    try {
      values = source.get();
    } catch (RuntimeException e) {
      LOG.debug("the node's status is not available", e);
      values = Map.of();
    }
  }

  /** Returns the status keys that begin with the prefix, with the prefix removed. */
  List<String> suffixesOf(String prefix) {
    return values.keySet().stream()
        .filter(name -> name.startsWith(prefix))
        .map(name -> name.substring(prefix.length()))
        .toList();
  }

  /** Returns a numeric status value, or NaN if the snapshot lacks it. */
  double number(String name) {
    String text = values.get(name);
    return text == null ? Double.NaN : Double.parseDouble(text);
  }

  /** Returns a status value, or null if the snapshot lacks it. */
  String get(String name) {
    return values.get(name);
  }
}
