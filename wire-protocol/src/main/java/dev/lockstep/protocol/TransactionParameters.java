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
 */
public record TransactionParameters(
    WireTransactionMode mode,
    int totalMillisMax,
    int idleMillisMax,
    int turnMillisMax,
    int stepsMax,
    int scriptBytesMax,
    int resultBytesMax) {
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

  void encode(WireWriter out) {
    mode.encode(out);
    out.writeVarInt(totalMillisMax);
    out.writeVarInt(idleMillisMax);
    out.writeVarInt(turnMillisMax);
    out.writeVarInt(stepsMax);
    out.writeVarInt(scriptBytesMax);
    out.writeVarInt(resultBytesMax);
  }

  static TransactionParameters decode(WireReader in) {
    return new TransactionParameters(
        WireTransactionMode.decode(in),
        in.readNonNegativeInt(Integer.MAX_VALUE, "time of a transaction"),
        in.readNonNegativeInt(Integer.MAX_VALUE, "idle time"),
        in.readNonNegativeInt(Integer.MAX_VALUE, "time for a turn"),
        in.readNonNegativeInt(Integer.MAX_VALUE, "number of steps"),
        in.readNonNegativeInt(Integer.MAX_VALUE, "size of a script"),
        in.readNonNegativeInt(Integer.MAX_VALUE, "size of a result"));
  }
}
