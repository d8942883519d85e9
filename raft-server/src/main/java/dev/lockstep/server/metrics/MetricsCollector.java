package dev.lockstep.server.metrics;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Supplier;

/**
 * Collects a node's metrics and exports them to Prometheus. The implementation in {@code
 * lockstep-metrics} is discovered on the class path, so that an embedded node needs no metrics
 * library.
 */
public interface MetricsCollector extends Measurements, AutoCloseable {
  /** Creates a new collector, if there is an implementation on the class path. */
  static Optional<MetricsCollector> find() {
    return ServiceLoader.load(MetricsCollector.class, MetricsCollector.class.getClassLoader())
        .findFirst();
  }

  /** Sets the node status to export along with the measurements. */
  void of(Supplier<Map<String, String>> status);

  /** Sets the source of the statuses, by name, of the node's databases other than the first. */
  default void ofOtherDatabases(Supplier<Map<String, Supplier<Map<String, String>>>> statuses) {}

  /** Sets the source of the cluster's problems, which is empty while they are unknown. */
  default void ofProblems(Supplier<Optional<List<ProblemSample>>> problems) {}

  /**
   * Returns all current metrics, including values from the node's status, in Prometheus' text
   * format 0.0.4.
   */
  String text();

  @Override
  void close();
}
