package dev.lockstep.protocol;

/** The concurrency control of read-write transactions. */
public enum WireTransactionMode {
  /** A transaction that needs rows which another transaction has locked waits for those locks. */
  QUEUED(0),
  /**
   * Transactions do not wait for locks. If two transactions conflict, the one that commits later is
   * rolled back with SQLSTATE 40001.
   */
  OPTIMISTIC(1);

  private final int code;

  WireTransactionMode(int code) {
    this.code = code;
  }

  int code() {
    return code;
  }

  static WireTransactionMode ofCode(int code) {
    return switch (code) {
      case 0 -> QUEUED;
      case 1 -> OPTIMISTIC;
      default -> throw new ProtocolException("unknown mode of a transaction " + code);
    };
  }
}
