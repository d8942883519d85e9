package dev.lockstep.web.hrana;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.web.server.Account;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.MemoryLease;
import dev.lockstep.web.server.SessionOptions;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A client session (a "stream" in the Hrana protocol), with its database connection and stored SQL
 * strings. Used by one request at a time.
 */
final class HranaStream {
  private static final int STORED_TEXTS_MAX = 1_000;

  private final Account account;
  private final SessionOptions options;
  private final ConnectionPool pool;
  private final MemoryLease memory;
  private final Map<Long, String> storedSql = new HashMap<>();

  /** The connection borrowed from the pool; null until a request needs a connection. */
  private StreamConnection connection;

  private boolean ended;

  HranaStream(
      Account account,
      SessionOptions options,
      ConnectionPool pool,
      StreamConnection connection,
      MemoryLease memory) {
    this.account = account;
    this.options = options;
    this.pool = pool;
    this.connection = connection;
    this.memory = memory;
  }

  Account account() {
    return account;
  }

  SessionOptions options() {
    return options;
  }

  void connect() throws HttpException, SQLException {
    if (connection == null) {
      connection = pool.borrow(account, options);
    }
  }

  /**
   * Stops counting this session's connection towards the pool's size limit. Called before a query
   * with WAIT, which may hold the connection for a long time.
   */
  void markWaiting() throws SQLException {
    pool.markWaiting(connection);
  }

  StreamConnection connection() {
    return connection;
  }

  /** Whether the database is in the standard mode. The stream must be connected. */
  boolean isStandardMode() {
    return connection.raw().isStandardMode();
  }

  boolean isAutocommit() {
    return connection == null || !connection.isInTransaction();
  }

  /**
   * Whether this client session has nothing to keep between requests: no open transaction, stored
   * SQL, named lock or setting, and foreign keys are still enforced.
   */
  boolean isStateless() {
    return storedSql.isEmpty() && (connection == null || connection.isStateless());
  }

  void storeSql(long id, String sql) throws SQLException {
    if (storedSql.containsKey(id)) {
      throw new SQLException(
          "the sql_id " + id + " is in use", SqlState.INVALID_STATEMENT_NAME.code());
    }
    if (storedSql.size() >= STORED_TEXTS_MAX) {
      throw new SQLException(
          "a stream can store " + STORED_TEXTS_MAX + " SQL texts",
          SqlState.PROGRAM_LIMIT_EXCEEDED.code());
    }
    try {
      memory.take(heapBytes(sql));
    } catch (HttpException e) {
      throw HranaError.outOfMemory(e);
    }
    storedSql.put(id, sql);
  }

  void closeSql(long id) {
    String sql = storedSql.remove(id);
    if (sql != null) {
      memory.release(heapBytes(sql));
    }
  }

  private static long heapBytes(String sql) {
    return (long) Character.BYTES * sql.length();
  }

  Optional<String> storedSql(long id) {
    return Optional.ofNullable(storedSql.get(id));
  }

  /** Notes that the client has closed the stream. */
  void end() {
    ended = true;
  }

  boolean isEnded() {
    return ended;
  }

  /**
   * Releases this client session's memory and returns its database connection to the pool.
   *
   * @param baton the session token that the client will send with its next request, if the session
   *     continues but has no state that needs the connection; otherwise null
   */
  void release(String baton) {
    memory.close();
    if (connection != null) {
      pool.giveBack(connection, baton);
      connection = null;
    }
  }
}
