package dev.lockstep.server.lock;

/**
 * The kinds of lock that a transaction can take. {@link #waitsFor} defines which kinds conflict.
 * Conflicts can be one-sided: mode A may wait for mode B although B does not wait for A.
 */
public enum LockMode {
  /** Taken on a range that a query has read. */
  SHARED("read"),
  /**
   * A read lock on a key range that a write statement has read, for example for its WHERE clause.
   * Unlike a {@link #SHARED} lock, it is not granted while another transaction has uncommitted
   * changes in the range.
   */
  STABLE("write"),

  /**
   * Keeps changes out of a range that a write has waited to read, until the write has run again. A
   * stream of inserts could otherwise make every run wait anew. Held only after a wait.
   */
  RESERVED("write"),
  /** Taken on a range that a query has read and that its transaction is expected to change. */
  UPDATE("update"),
  /**
   * Taken on a range with an uncommitted change. Does not block plain readers, which see the
   * committed rows.
   */
  CHANGE("write"),
  /** Taken on a changed range while its transaction commits. */
  COMMIT("commit"),
  /** Taken on a row that a FOR UPDATE query has returned. */
  ROW("row"),
  /**
   * Taken on each row that a write has changed, and at READ COMMITTED on each unique key that it
   * has added. FOR UPDATE waits for it. Who else does depends on the {@linkplain LockOwner.Role
   * roles}.
   */
  CHANGED_ROW("row"),

  /** Taken at READ COMMITTED by FOR SHARE, and on the key of a foreign key's parent. */
  SHARED_ROW("row"),

  /** Taken by a long transaction to keep its uncommitted work on the shared write connection. */
  WRITER("writer"),
  /**
   * Requested before a brief use of the write connection. The request only waits until no other
   * transaction holds a {@link #WRITER} lock; no lock is held afterwards.
   */
  WRITER_USE("writer"),
  /**
   * Limits how many transactions that tend to deadlock run at once. It is a counting semaphore: a
   * request waits only if the holders have reached {@linkplain LockOwner#setAdmissionLimit its
   * limit}.
   */
  ADMISSION("admission");

  private final String waitType;

  LockMode(String waitType) {
    this.waitType = waitType;
  }

  /** Returns the name under which monitoring shows a wait in this mode. */
  public String waitType() {
    return waitType;
  }

  /**
   * Whether a request in this mode waits for an overlapping lock of another owner, at every
   * isolation level. READ COMMITTED adds {@link Lock#excludesRow}.
   */
  boolean waitsFor(LockMode held) {
    return switch (this) {
      case SHARED -> held == COMMIT;
      case STABLE, RESERVED -> held == COMMIT || held == CHANGE;
      case UPDATE -> held == COMMIT || held == CHANGE || held == UPDATE;
      case CHANGE -> held == UPDATE || held == RESERVED;
      case COMMIT -> held == SHARED || held == STABLE || held == UPDATE;
      case ROW -> held == ROW || held == CHANGED_ROW;
      case CHANGED_ROW, SHARED_ROW -> false;
      case WRITER, WRITER_USE -> held == WRITER;
      case ADMISSION -> held == ADMISSION;
    };
  }

  /** Whether this is a row lock, which is never revoked. */
  public boolean isPinned() {
    return this == ROW || this == CHANGED_ROW || this == SHARED_ROW;
  }

  /** Whether a granted request leaves a lock behind. */
  boolean isHeld() {
    return this != WRITER_USE;
  }

  /** Whether a statement takes this mode on a range that it reads or changes. */
  boolean isOfStatement() {
    return this == SHARED || this == STABLE || this == RESERVED || this == UPDATE || this == CHANGE;
  }

  /**
   * Whether this mode protects rows that a client has seen. Revoking such a lock will probably
   * cause a serialization failure.
   */
  boolean guardsResult() {
    return this == SHARED || this == UPDATE;
  }
}
