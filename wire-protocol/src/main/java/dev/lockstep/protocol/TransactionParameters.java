package dev.lockstep.protocol;

/**
 * The mode and limits of a transaction. A limit of 0 selects the node's limit, and larger values
 * are capped at the node's limit.
 *
 * @param totalMillisMax the time from the first request to the commit
 * @param idleMillisMax the time between two requests
 * @param turnMillisMax how long one request may wait for other transactions
 * @param stepsMax the number of requests
 * @param scriptBytesMax the total size of the statements and their parameters
 * @param resultBytesMax the size of the rows that one request returns, or {@link #ANY_SIZE}
 * @param isolation the level. Since protocol version 5
 * @param clock at READ COMMITTED, the clock from the receipts of the transaction's early reads; 0
 *     if there were none
 * @param certifiesQueries whether READ COMMITTED is serializable from the first write or lock on.
 *     Always true before protocol version 6
 */
public record TransactionParameters(
    WireTransactionMode mode,
    int totalMillisMax,
    int idleMillisMax,
    int turnMillisMax,
    int stepsMax,
    int scriptBytesMax,
    int resultBytesMax,
    Isolation isolation,
    long clock,
    boolean certifiesQueries) {
  /**
   * The value of {@code resultBytesMax} that removes the limit. A result too large for one response
   * is then fetched through a cursor.
   */
  public static final int ANY_SIZE = Integer.MAX_VALUE;

  /**
   * The default options: {@link WireTransactionMode#QUEUED}, with the limits configured on the
   * node.
   */
  public static final TransactionParameters DEFAULT =
      new TransactionParameters(WireTransactionMode.QUEUED, 0, 0, 0, 0, 0, 0);

  /** The flag in the mode's byte after which the clock follows. */
  private static final int READ_COMMITTED = 0x10;

  /** The flag in the mode's byte for {@code certifiesQueries == false}. */
  private static final int UNCERTIFIED_QUERIES = 0x20;

  /** Creates the options of a serializable transaction. */
  public TransactionParameters(
      WireTransactionMode mode,
      int totalMillisMax,
      int idleMillisMax,
      int turnMillisMax,
      int stepsMax,
      int scriptBytesMax,
      int resultBytesMax) {
    this(
        mode,
        totalMillisMax,
        idleMillisMax,
        turnMillisMax,
        stepsMax,
        scriptBytesMax,
        resultBytesMax,
        Isolation.SERIALIZABLE,
        0,
        true);
  }

  /** Returns these options with another value of {@link #certifiesQueries}. */
  public TransactionParameters certifyingQueries(boolean certifies) {
    return new TransactionParameters(
        mode,
        totalMillisMax,
        idleMillisMax,
        turnMillisMax,
        stepsMax,
        scriptBytesMax,
        resultBytesMax,
        isolation,
        clock,
        certifies);
  }

  /**
   * Returns these options for a transaction at READ COMMITTED.
   *
   * @param millisLeft what its early reads have left of {@code totalMillisMax}
   */
  public TransactionParameters readCommitted(long clock, int millisLeft) {
    return new TransactionParameters(
        mode,
        millisLeft,
        idleMillisMax,
        turnMillisMax,
        stepsMax,
        scriptBytesMax,
        resultBytesMax,
        Isolation.READ_COMMITTED,
        clock,
        certifiesQueries);
  }

  void encode(WireWriter out) {
    boolean readCommitted = isolation == Isolation.READ_COMMITTED;
    out.writeByte(
        mode.code()
            | (readCommitted ? READ_COMMITTED : 0)
            | (certifiesQueries ? 0 : UNCERTIFIED_QUERIES));
    out.writeVarInt(totalMillisMax);
    out.writeVarInt(idleMillisMax);
    out.writeVarInt(turnMillisMax);
    out.writeVarInt(stepsMax);
    out.writeVarInt(scriptBytesMax);
    out.writeVarInt(resultBytesMax);
    if (readCommitted) {
      out.writeVarLong(clock);
    }
  }

  static TransactionParameters decode(WireReader in) {
    int flags = in.readByte();
    boolean readCommitted = (flags & READ_COMMITTED) != 0;
    return new TransactionParameters(
        WireTransactionMode.ofCode(flags & ~(READ_COMMITTED | UNCERTIFIED_QUERIES)),
        in.readNonNegativeInt(Integer.MAX_VALUE, "time of a transaction"),
        in.readNonNegativeInt(Integer.MAX_VALUE, "idle time"),
        in.readNonNegativeInt(Integer.MAX_VALUE, "time for a turn"),
        in.readNonNegativeInt(Integer.MAX_VALUE, "number of steps"),
        in.readNonNegativeInt(Integer.MAX_VALUE, "size of a script"),
        in.readNonNegativeInt(Integer.MAX_VALUE, "size of a result"),
        readCommitted ? Isolation.READ_COMMITTED : Isolation.SERIALIZABLE,
        readCommitted ? in.readNonNegativeLong("clock") : 0,
        (flags & UNCERTIFIED_QUERIES) == 0);
  }
}
