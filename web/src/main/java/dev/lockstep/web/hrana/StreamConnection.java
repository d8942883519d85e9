package dev.lockstep.web.hrana;

import dev.lockstep.jdbc.RawConnection;
import dev.lockstep.jdbc.RawResult;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.web.server.Account;
import dev.lockstep.web.server.SessionOptions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A pooled connection that tracks what its current stream (client session) has executed. Makes
 * transactions and functions such as {@code changes()} behave as SQLite clients expect. Used by one
 * thread at a time.
 */
final class StreamConnection implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StreamConnection.class);
  private static final Object[] NO_VALUES = {};
  private static final String SERIALIZABLE = "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE";
  private static final String HAS_ROWIDS =
      "SELECT 1 FROM pragma_table_list(?) WHERE type <> 'view' AND wr = 0";
  private static final String HAS_INTEGER_KEY =
      "SELECT count(*) FROM pragma_table_info(?) WHERE pk > 0"
          + " HAVING count(*) = 1 AND max(upper(type)) = 'INTEGER'";

  private final Account account;
  private final SessionOptions options;
  private final LostPragmas lostPragmas;
  private final long openedNanoTime = System.nanoTime();

  private Connection jdbc;
  private RawConnection raw;
  private boolean mayHoldNamedLocks;
  private boolean broken;

  /** Whether the database's mode or settings may have changed since the connection was opened. */
  private boolean hasSeenChangeOfDatabase;

  /** Whether a stream may have changed a setting or taken an advisory lock. */
  private boolean mayHaveChangedSession;

  /**
   * Whether the connection may have changed its user's password. The cluster lets it do so again,
   * so it must not be passed on to requests that have only the old password.
   */
  private boolean mayKnowNewPassword;

  /**
   * Whether the current client session has written on this connection, so that {@code changes()}
   * refers to its own write.
   */
  private boolean hasWritten;

  /** The tables and views into which the current client session has inserted rows. */
  private final Set<String> insertTargets = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

  /** For the tables that the transaction has inserted into, whether a column shows the rowid. */
  private final Map<String, Boolean> hasIntegerKey = new HashMap<>();

  /**
   * Whether {@code last_insert_rowid()} is known to refer to an INSERT by the current client
   * session.
   */
  private boolean hasInserted;

  /**
   * Whether a COMMIT has failed, and no ROLLBACK or BEGIN has followed. In SQLite, the transaction
   * would still be open.
   */
  private boolean commitFailed;

  StreamConnection(Account account, SessionOptions options, LostPragmas lostPragmas)
      throws SQLException {
    this.lostPragmas = lostPragmas;
    this.account = account;
    this.options = options;
    connect();
  }

  private void connect() throws SQLException {
    jdbc = account.connect(options);
    raw = jdbc.unwrap(RawConnection.class);
  }

  Account account() {
    return account;
  }

  boolean serves(Account caller, SessionOptions wanted) {
    return account.equals(caller) && options.equals(wanted);
  }

  RawConnection raw() {
    return raw;
  }

  /**
   * Whether the connection is interchangeable with a new one: no open transaction, no locks, no
   * changed settings, and foreign keys enforced.
   */
  boolean isStateless() {
    return !isInTransaction()
        && raw.enforcesForeignKeys()
        && !mayHoldNamedLocks
        && !mayHaveChangedSession;
  }

  boolean isInTransaction() {
    return commitFailed || raw.isInTransaction();
  }

  boolean wasOpenedBefore(long nanoTime) {
    return openedNanoTime - nanoTime < 0;
  }

  boolean hasSeenChangeOfDatabase() {
    return hasSeenChangeOfDatabase;
  }

  boolean isBroken() {
    return broken;
  }

  /** Executes BEGIN, COMMIT or ROLLBACK. */
  void control(StatementText text) throws SQLException {
    boolean wasOpen = raw.isInTransaction();
    if (text.verb() == StatementText.Verb.COMMIT) {
      checkNoFailedCommit();
    }
    if (commitFailed && text.verb() == StatementText.Verb.ROLLBACK) {
      commitFailed = false;
      return;
    }
    if (!wasOpen && text.verb() == StatementText.Verb.COMMIT) {
      throw new SQLException(
          "cannot commit - no transaction is active", SqlState.NO_ACTIVE_TRANSACTION.code());
    }
    try {
      raw.execute(text.sql(), NO_VALUES, false, 0).close();
      if (text.verb() == StatementText.Verb.BEGIN) {
        commitFailed = false;
        hasIntegerKey.clear();
        jdbc.setReadOnly(text.has(StatementText.Trait.READ_ONLY));
        if (expectsSerializable(text)) {
          raw.execute(SERIALIZABLE, NO_VALUES, false, 0).close();
        }
      } else if (text.verb() == StatementText.Verb.ROLLBACK) {
        forgetStream();
      }
    } catch (SQLException e) {
      if (wasOpen && !raw.isInTransaction()) {
        forgetStream();
        commitFailed = true;
      }
      throw e;
    } finally {
      if (!raw.isInTransaction() && !jdbc.isClosed()) {
        jdbc.setReadOnly(false);
      }
    }
  }

  /**
   * Whether a BEGIN needs more than the database's default level. With libSQL's modes write and
   * read, clients rely on seeing no other transaction's changes. A request that names the dialect
   * asks for READ COMMITTED, as such a URL does.
   */
  private boolean expectsSerializable(StatementText begin) {
    return (begin.has(StatementText.Trait.IMMEDIATE) || begin.has(StatementText.Trait.READ_ONLY))
        && raw.isStandardMode()
        && !options.namesDialect();
  }

  /** Executes a statement other than BEGIN, COMMIT or ROLLBACK. */
  RawResult execute(StatementText text, Object[] values, boolean generatedKeys, long rowsMax)
      throws SQLException {
    checkNoFailedCommit();
    checkSessionFunctions(text);
    mayHoldNamedLocks |= text.has(StatementText.Trait.NAMED_LOCK);
    mayHaveChangedSession |= text.changesSession(raw.isStandardMode());
    switch (text.verb()) {
      case ROLLBACK_TO -> forgetStream();
      case ALTER_USER -> mayKnowNewPassword = true;
      case ALTER_DATABASE -> hasSeenChangeOfDatabase = true;
      case CREATE -> lostPragmas.recordCreate(account.user(), System.nanoTime());
      case DROP_TABLE -> {
        return dropTable(text.sql());
      }
      default -> {}
    }
    RawResult result = raw.execute(text.sql(), values, generatedKeys, rowsMax);
    if (text.has(StatementText.Trait.FOREIGN_KEYS)) {
      lostPragmas.recordSetting(this, account.user(), raw.enforcesForeignKeys());
    }
    if (text.has(StatementText.Trait.SQL_MODE) && !raw.isStandardMode() && !raw.isInTransaction()) {
      reconnect();
    }
    return result;
  }

  /** Lets the stream go on after it has switched the SQL mode, which ends every connection. */
  private void reconnect() {
    try (Connection ended = jdbc) {
      connect();
    } catch (SQLException e) {
      LOG.debug("a stream cannot go on after the switch of the SQL mode", e);
      broken = true;
    }
  }

  private RawResult dropTable(String sql) throws SQLException {
    if (raw.enforcesForeignKeys() && lostPragmas.affects(account.user())) {
      return GuardedDrop.execute(raw, sql);
    }
    RawResult result = raw.execute(sql, NO_VALUES, false, 0);
    if (!result.warning().isEmpty()) {
      // libSQL's clients show no warnings.
      LOG.warn("{}", result.warning());
    }
    return result;
  }

  private void checkNoFailedCommit() throws SQLException {
    if (commitFailed) {
      throw new SQLException(
          "the commit has failed; statements are refused until ROLLBACK",
          SqlState.IN_FAILED_TRANSACTION.code());
    }
  }

  /**
   * Rejects calls to functions such as {@code last_insert_rowid()} if they would return a value
   * left by a previous user of this pooled connection.
   */
  private void checkSessionFunctions(StatementText text) throws SQLException {
    if (text.has(StatementText.Trait.TOTAL_CHANGES)) {
      throw new SQLException(
          "total_changes() is not available over HTTP: add up the affected rows",
          SqlState.NOT_SUPPORTED.code());
    }
    if (text.has(StatementText.Trait.LAST_INSERT_ROWID) && !hasInsertedRowid()) {
      throw new SQLException(
          "last_insert_rowid() needs an INSERT into a table with rowids before it in the same"
              + " batch or transaction: use RETURNING, or the rowid in the INSERT's result",
          SqlState.NOT_IN_PREREQUISITE_STATE.code());
    }
    if (text.has(StatementText.Trait.CHANGES) && !hasWritten) {
      throw new SQLException(
          "changes() needs a write before it in the same batch or transaction: use the affected"
              + " rows in the write's result",
          SqlState.NOT_IN_PREREQUISITE_STATE.code());
    }
  }

  /**
   * Whether the current client session has inserted into a table with rowids. Queries the schema,
   * because an INSERT into a view or a WITHOUT ROWID table sets no rowid.
   */
  private boolean hasInsertedRowid() throws SQLException {
    for (String target : insertTargets) {
      if (hasInserted) {
        break;
      }
      try (RawResult table = raw.execute(HAS_ROWIDS, new Object[] {target}, false, 0)) {
        hasInserted = table.next();
      }
    }
    return hasInserted;
  }

  /**
   * Whether an INSERT may report its rowid. Two transactions that have read the next rowid of a
   * table conflict. At READ COMMITTED, where clients expect no conflict, it is read only if it is
   * the key.
   */
  boolean mayReadRowid(StatementText insert) throws SQLException {
    if (!raw.isInTransaction()
        || jdbc.getTransactionIsolation() != Connection.TRANSACTION_READ_COMMITTED) {
      return true;
    }
    if (!hasIntegerKey.containsKey(insert.target())) {
      try (RawResult key = raw.execute(HAS_INTEGER_KEY, new Object[] {insert.target()}, false, 0)) {
        hasIntegerKey.put(insert.target(), key.next());
      }
    }
    return hasIntegerKey.get(insert.target());
  }

  void recordWrite(StatementText text, long affectedRows) {
    hasWritten = true;
    if (text.verb() == StatementText.Verb.INSERT
        && affectedRows > 0
        && !text.has(StatementText.Trait.UPSERT)) {
      insertTargets.add(text.target());
    }
  }

  void recordFailure(SQLException failure) {
    String state = HranaError.sqlStateOf(failure);
    boolean wasEnded = state.equals(SqlState.ADMIN_SHUTDOWN.code());
    hasSeenChangeOfDatabase |= wasEnded;
    if (wasEnded || state.startsWith("08") || state.startsWith("28")) {
      broken = true;
      account.requireLogin();
    }
  }

  /**
   * Whether this connection holds state that the client's next request may need: the effect of a
   * write on functions such as {@code changes()}. If so, that request should get the same
   * connection.
   */
  boolean remembersStream() {
    return hasWritten;
  }

  void forgetStream() {
    hasWritten = false;
    insertTargets.clear();
    hasInserted = false;
    commitFailed = false;
  }

  /**
   * Rolls back and restores the settings. Returns false if the connection must be closed instead.
   */
  boolean reset() {
    lostPragmas.recordEnd(this, System.nanoTime());
    if (mayKnowNewPassword) {
      account.requireLogin();
    }
    if (broken || mayHoldNamedLocks || mayKnowNewPassword) {
      return false;
    }
    try {
      raw.reset();
      mayHaveChangedSession = false;
      return true;
    } catch (SQLException e) {
      LOG.debug("a connection cannot be used again", e);
      return false;
    }
  }

  @Override
  public void close() {
    try {
      jdbc.close();
    } catch (SQLException e) {
      LOG.debug("a connection was not closed cleanly", e);
    }
  }
}
