package dev.lockstep.server.crash;

/**
 * What the known crashes say about a request.
 *
 * @param reason names the statement and the dead nodes if it is {@code FATAL}; otherwise empty
 */
public record Verdict(Kind kind, String reason) {
  static final Verdict CLEAR = new Verdict(Kind.CLEAR, "");
  static final Verdict DOUBTFUL = new Verdict(Kind.DOUBTFUL, "");

  /** How strong the evidence is. */
  public enum Kind {
    CLEAR,
    /** This very request was running in a crash, and one more crash would make it fatal. */
    DOUBTFUL,
    FATAL
  }
}
