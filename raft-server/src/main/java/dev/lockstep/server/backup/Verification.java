package dev.lockstep.server.backup;

/** How sure a restore must be that its replay has the results that the cluster had. */
public enum Verification {
  /** All digests match, and entries without one were archived with this version of SQLite. */
  STRICT,
  /** All digests match. Entries without one are replayed with any version of SQLite. */
  ALLOW_OTHER_SQLITE,
  /** Whatever the replay gives is taken. */
  IGNORE_DIGESTS
}
