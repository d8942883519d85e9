package dev.lockstep.server.history;

/**
 * A change in the cluster that an operator would want to know of.
 *
 * @param id identifies the event; all nodes give a start or an election the same id
 * @param timeMillis when the event was noticed, since 1970
 */
public record ClusterEvent(String id, long timeMillis, Kind kind, String text) {
  static final int TEXT_CHARS_MAX = 500;

  /** What an event means for the cluster. */
  public enum Kind {
    FAILURE,
    RECOVERY,
    ELECTION,
    START,
    MEMBERSHIP
  }

  public ClusterEvent {
    if (text.codePointCount(0, text.length()) > TEXT_CHARS_MAX) {
      text = text.substring(0, text.offsetByCodePoints(0, TEXT_CHARS_MAX - 1)) + "…";
    }
  }

  String encode() {
    return timeMillis + " " + kind + " " + text;
  }

  static ClusterEvent decode(String id, String encoded) {
    String[] fields = encoded.split(" ", 3);
    return new ClusterEvent(id, Long.parseLong(fields[0]), Kind.valueOf(fields[1]), fields[2]);
  }
}
