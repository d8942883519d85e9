package dev.lockstep.server.client;

import dev.lockstep.server.history.HistoryReport;
import java.util.Map;

/** This node's status and diagnostics. Thread-safe. */
public interface OwnStatus {
  /** Returns the status values by name, for {@code lockstep status} and other nodes. */
  Map<String, String> values();

  /** Returns diagnostic texts by file name. May be slow. */
  Map<String, String> diagnosis();

  /** Returns the cluster's recent events, and its load after the given time. */
  HistoryReport history(long afterMillis);
}
