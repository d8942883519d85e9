package dev.lockstep.server.crash;

import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Work that was running when a node's process died.
 *
 * @param restartMillis when the node started again. With {@code node}, it identifies the crash
 * @param request a hash that is equal for the driver's attempts of one request
 * @param familiar whether the same text had run to its end in that process
 * @param name the beginning of the text without its literals, on one line
 */
record Suspect(
    String node,
    long restartMillis,
    Work work,
    long request,
    long begunMillis,
    boolean familiar,
    String name) {
  /** How long a crash counts against a statement, and a completion in its favour. */
  static final long LIFE_MILLIS = TimeUnit.MINUTES.toMillis(10);

  private static final int FIELDS = 8;

  /** A time far in the future also expires, so that a wrong clock cannot prolong a refusal. */
  boolean isExpired(long nowMillis) {
    return Math.abs(nowMillis - restartMillis) > LIFE_MILLIS;
  }

  /** Encodes this suspect for the status. The result contains no tab. */
  String encode() {
    return String.join(
        " ",
        node,
        Long.toString(restartMillis),
        Long.toHexString(work.statement()),
        Long.toString(work.row()),
        Long.toHexString(request),
        Long.toString(begunMillis),
        familiar ? "familiar" : "new",
        name);
  }

  /** Reads the result of {@link #encode}. Returns empty for any other text. */
  static Optional<Suspect> decode(String text) {
    String[] fields = text.split(" ", FIELDS);
    if (fields.length < FIELDS) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new Suspect(
              fields[0],
              Long.parseLong(fields[1]),
              new Work(Long.parseUnsignedLong(fields[2], 16), Long.parseLong(fields[3])),
              Long.parseUnsignedLong(fields[4], 16),
              Long.parseLong(fields[5]),
              fields[6].equals("familiar"),
              fields[7]));
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }
}
