package dev.lockstep.server.cli.common;

import java.util.Map;

/**
 * A node's status, with the time of the response.
 *
 * @param atMillis this machine's approximate time when the node responded
 * @param tripMillis the round-trip time, which bounds the error of {@code atMillis}
 */
public record NodeAnswer(Map<String, String> values, long atMillis, long tripMillis) {
  public String get(String name) {
    return values.getOrDefault(name, "");
  }

  /** Returns a numeric status value, or 0 if it is missing or not a number. */
  public long number(String name) {
    try {
      return Long.parseLong(get(name));
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  /** Returns how far the node's clock is ahead of this machine's. */
  public long clockAheadMillis() {
    return number("clock.millis") - atMillis;
  }
}
