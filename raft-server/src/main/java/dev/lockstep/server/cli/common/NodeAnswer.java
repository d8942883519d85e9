package dev.lockstep.server.cli.common;

import java.util.Map;

/**
 * What a node said of itself.
 *
 * @param atMillis this machine's clock when the node answered, about
 * @param tripMillis how long it took, and so by how much {@code atMillis} may be wrong
 */
public record NodeAnswer(Map<String, String> values, long atMillis, long tripMillis) {
  public String get(String name) {
    return values.getOrDefault(name, "");
  }

  /** 0 if the node does not say, or something else. */
  public long number(String name) {
    try {
      return Long.parseLong(get(name));
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  /** The node's clock before this machine's. */
  public long clockAheadMillis() {
    return number("clock.millis") - atMillis;
  }
}
