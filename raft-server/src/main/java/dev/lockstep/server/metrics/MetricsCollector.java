package dev.lockstep.server.metrics;

import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Supplier;

/**
 * Counts what a node does, and shows it to Prometheus. Looked for on the class path, so that a node
 * inside an application needs no library for it: {@code lockstep-metrics} has the implementation.
 */
public interface MetricsCollector extends Measurements, AutoCloseable {
  /** Creates a new collector, if there is an implementation on the class path. */
  static Optional<MetricsCollector> find() {
    return ServiceLoader.load(MetricsCollector.class, MetricsCollector.class.getClassLoader())
        .findFirst();
  }

  /** Sets the node status to export along with the measurements. */
  void of(Supplier<Map<String, String>> status);

  /** All metrics as of now, in Prometheus' text format 0.0.4. Asks the node for its status. */
  String text();

  @Override
  void close();
}
