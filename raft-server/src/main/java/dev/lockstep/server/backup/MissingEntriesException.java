package dev.lockstep.server.backup;

import java.io.IOException;

/** Signals a gap in an archive, caused by a full or missing disk. */
final class MissingEntriesException extends IOException {
  private static final long serialVersionUID = 1L;

  private final long firstThere;

  /**
   * Creates the exception for one gap.
   *
   * @param how the evidence for the gap
   * @param last the last index before the gap
   * @param firstThere the index after which the entries resume
   */
  MissingEntriesException(String how, long last, long firstThere) {
    super(
        "the archive has no entries after index "
            + last
            + " up to "
            + firstThere
            + " ("
            + how
            + "): restore index "
            + last
            + " or an earlier one, or start from a base backup after the gap");
    this.firstThere = firstThere;
  }

  long firstThere() {
    return firstThere;
  }
}
