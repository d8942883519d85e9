package dev.lockstep.server.backup;

import java.io.IOException;

/** An archive has no entries for a while, because its disk was full or gone. */
final class MissingEntriesException extends IOException {
  private static final long serialVersionUID = 1L;

  private final long firstThere;

  /**
   * @param how it is known
   * @param last index of the last entry before
   * @param firstThere index after which there are entries again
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
