package dev.lockstep.server.request;

/**
 * Limits on the resources that clients may use.
 *
 * @param proposalsMax writes that wait for consensus at the same time
 * @param proposalBytesMax bytes of these writes
 * @param workersMax threads that may block on SQLite
 * @param workQueueMax work that waits for such a thread
 * @param readersMax read-only connections to the database's file, open cursors included
 * @param cursorsPerConnectionMax open cursors of one connection
 * @param cursorIdleMillis time after which a cursor that nobody fetches from is closed
 * @param statementMillisMax time of a read, or of a request in a transaction; 0 for any
 * @param writeBytesMax size of a write's entry in the log
 * @param resultBytesMax memory for large answers until their clients have taken them
 * @param databaseBytesMax size of the database's content; 0 for any
 * @param slowStatementMillis time after which a request is logged as slow; 0 for never
 * @param slowStatementParameters whether with its literals and parameters
 */
public record ServiceLimits(
    int proposalsMax,
    long proposalBytesMax,
    int workersMax,
    int workQueueMax,
    int readersMax,
    int cursorsPerConnectionMax,
    long cursorIdleMillis,
    int statementMillisMax,
    int writeBytesMax,
    long resultBytesMax,
    long databaseBytesMax,
    int slowStatementMillis,
    boolean slowStatementParameters) {}
