package dev.lockstep.server.backup;

/** How strictly a restore checks that replayed entries give the same results as on the cluster. */
public enum Verification {
  /** All digests match, and entries without one were archived with this version of SQLite. */
  STRICT,
  /** All digests match. Entries without one are replayed with any version of SQLite. */
  ALLOW_OTHER_SQLITE,
  /** The replay's results are accepted even if their digests differ from the archived digests. */
  IGNORE_DIGESTS
}
