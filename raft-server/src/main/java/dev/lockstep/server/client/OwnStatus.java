package dev.lockstep.server.client;

import java.util.Map;

/** This node's status and diagnostics. Thread-safe. */
public interface OwnStatus {
  /** Returns the status values by name, for {@code lockstep status} and other nodes. */
  Map<String, String> values();

  /** Returns diagnostic texts by file name. May be slow. */
  Map<String, String> diagnosis();
}
