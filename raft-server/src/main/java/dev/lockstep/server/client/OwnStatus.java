package dev.lockstep.server.client;

import java.util.Map;

/** What this node says of itself. Safe for use by several threads. */
public interface OwnStatus {
  /** By name; for {@code lockstep status} and the other nodes. */
  Map<String, String> values();

  /** Texts by the names of files, for whoever has to find out what is wrong. Takes its time. */
  Map<String, String> diagnosis();
}
