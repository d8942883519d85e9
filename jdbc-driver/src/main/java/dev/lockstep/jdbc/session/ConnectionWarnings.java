package dev.lockstep.jdbc.session;

import java.sql.SQLWarning;

/** The chain of a connection's warnings. Not thread-safe. */
public final class ConnectionWarnings {
  private SQLWarning first;
  private boolean tellOfCommit;

  /** Returns null if there is no warning. */
  public SQLWarning first() {
    return first;
  }

  @SuppressWarnings("ReferenceEquality")
  public void add(SQLWarning warning) {
    if (first == null) {
      first = warning;
    } else if (first != warning) {
      first.setNextWarning(warning);
    }
  }

  /** Whether a warning tells of a commit after a failure. One such warning is enough. */
  boolean tellOfCommit() {
    return tellOfCommit;
  }

  void addOfCommit(SQLWarning warning) {
    add(warning);
    tellOfCommit = true;
  }

  public void clear() {
    first = null;
    tellOfCommit = false;
  }
}
