package dev.lockstep.server.apply;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A replica's listeners. An exception in one listener does not affect the others. */
final class ReplicaListeners {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaListeners.class);

  private final List<ReplicaListener> listeners = new CopyOnWriteArrayList<>();

  void add(ReplicaListener listener) {
    listeners.add(listener);
  }

  void tell(Consumer<ReplicaListener> event) {
    for (ReplicaListener listener : listeners) {
      try {
        event.accept(listener);
      } catch (RuntimeException e) {
        LOG.error("a listener failed", e);
      }
    }
  }
}
