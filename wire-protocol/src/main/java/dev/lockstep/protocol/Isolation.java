package dev.lockstep.protocol;

/** The isolation levels of transactions. */
public enum Isolation {
  SERIALIZABLE("serializable"),
  /** Queries before the transaction's first write or lock are ordinary reads. */
  READ_COMMITTED("read committed");

  /** The first protocol version with READ COMMITTED. Older nodes run everything serializably. */
  public static final int VERSION = 5;

  private final String sqlName;

  Isolation(String sqlName) {
    this.sqlName = sqlName;
  }

  /** Returns the level as SHOW and the system tables spell it. */
  public String sqlName() {
    return sqlName;
  }

  /** Returns the level that a node of this protocol version gives in place of this one. */
  public Isolation inVersion(int version) {
    return version >= VERSION ? this : SERIALIZABLE;
  }
}
