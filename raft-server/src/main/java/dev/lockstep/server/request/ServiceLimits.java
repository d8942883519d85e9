package dev.lockstep.server.request;

/**
 * Upper limits on the resources that clients may use.
 *
 * @param proposalsMax the number of writes awaiting consensus
 * @param proposalBytesMax the total size of those writes
 * @param workersMax the number of threads that may block on SQLite
 * @param workQueueMax the number of tasks waiting for such a thread
 * @param readersMax the number of read-only SQLite connections, including those held by cursors
 * @param cursorsPerConnectionMax the number of open cursors per connection
 * @param cursorIdleMillis the idle timeout of a cursor
 * @param statementMillisMax the timeout of a read or of a request in a transaction; 0 for none
 * @param writeBytesMax the size of a write's log entry
 * @param resultBytesMax the memory for large answers that clients have not read yet
 * @param databaseBytesMax the size of the database's content; 0 for unlimited
 * @param slowStatementMillis the threshold for logging a request as slow; 0 disables that log
 * @param slowStatementParameters whether that log includes literals and parameters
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
