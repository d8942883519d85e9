package dev.lockstep.server.backup;

/** How strictly a restore checks that replayed entries give the same results as on the cluster. */
public enum Verification {
  /**
   * Every archived result digest must match the replay. Entries without a digest are accepted only
   * if they were archived with the SQLite version that is running now.
   */
  STRICT,
  /**
   * Each replayed entry's result must match the hash (digest) archived with it. An entry without a
   * digest cannot be checked, but is accepted even if it was archived with another SQLite version.
   */
  ALLOW_OTHER_SQLITE,
  /** The replay's results are accepted even if their digests differ from the archived digests. */
  IGNORE_DIGESTS
}
