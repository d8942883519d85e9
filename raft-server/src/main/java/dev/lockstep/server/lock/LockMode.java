package dev.lockstep.server.lock;

/** What a lock is for. {@link #waitsFor} is the compatibility matrix, which is not symmetric. */
public enum LockMode {
  /** Taken on a range that a query has read. */
  SHARED("read"),
  /**
   * Taken on a range that a write statement has read. Unlike {@link #SHARED}, it waits for other
   * transactions' uncommitted changes.
   */
  STABLE("write"),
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
   * Taken on a changed row, so that other transactions' FOR UPDATE queries treat the row as locked.
   */
  CHANGED_ROW("row"),
  /** Taken by a long transaction to keep its uncommitted work on the shared write connection. */
  WRITER("writer"),
  /**
   * Requested before a brief use of the write connection. The request only waits until no other
   * transaction holds a {@link #WRITER} lock; no lock is held afterwards.
   */
  WRITER_USE("writer"),
  /**
   * Taken on one of the slots that {@linkplain ContentionPolicy limit how many} deadlock-prone
   * transactions run at once.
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

  /** Whether a request in this mode waits for an overlapping lock of another owner. */
  boolean waitsFor(LockMode held) {
    return switch (this) {
      case SHARED -> held == COMMIT;
      case STABLE -> held == COMMIT || held == CHANGE;
      case UPDATE -> held == COMMIT || held == CHANGE || held == UPDATE;
      case CHANGE -> held == UPDATE;
      case COMMIT -> held == SHARED || held == STABLE || held == UPDATE;
      case ROW -> held.isPinned();
      case CHANGED_ROW -> false;
      case WRITER, WRITER_USE -> held == WRITER;
      case ADMISSION -> held == ADMISSION;
    };
  }

  /** Whether the lock is never revoked. */
  public boolean isPinned() {
    return this == ROW || this == CHANGED_ROW;
  }

  /**
   * Whether this mode protects rows that a client has seen. Revoking such a lock will probably
   * cause a serialization failure.
   */
  boolean guardsResult() {
    return this == SHARED || this == UPDATE;
  }
}
