package dev.lockstep.server.lock;

/** What a lock is for. {@link #waitsFor} is the compatibility matrix, which is not symmetric. */
public enum LockMode {
  /** A query has read the range. */
  SHARED("read"),
  /** A write has read the range, so it must not pass an uncommitted change. */
  STABLE("write"),
  /** A query has read the range, and its transaction is expected to change it. */
  UPDATE("update"),
  /** An uncommitted change. Readers pass it, and see the committed rows. */
  CHANGE("write"),
  /** A change that is being committed. */
  COMMIT("commit"),
  /** A row that FOR UPDATE has returned. */
  ROW("row"),
  /** A changed row, which counts as locked for FOR UPDATE. */
  CHANGED_ROW("row"),
  /** A long transaction keeps its steps on the writing connection. */
  WRITER("writer"),
  /** A short use of the writing connection. It is waited for, but not held. */
  WRITER_USE("writer"),
  /** A slot of {@linkplain ContentionPolicy admission control}. */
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

  /** Whether a client has seen the rows, so that it probably gets 40001 if the lock is revoked. */
  boolean guardsResult() {
    return this == SHARED || this == UPDATE;
  }
}
