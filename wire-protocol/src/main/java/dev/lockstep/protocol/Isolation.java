package dev.lockstep.protocol;

/** The isolation levels of transactions. */
public enum Isolation {
  SERIALIZABLE("serializable"),
  /** Queries before the transaction's first write or lock are ordinary reads. */
  READ_COMMITTED("read committed");

  private final String sqlName;

  Isolation(String sqlName) {
    this.sqlName = sqlName;
  }

  /** Returns the level as SHOW and the system tables spell it. */
  public String sqlName() {
    return sqlName;
  }
}
