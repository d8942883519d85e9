package dev.lockstep.jdbc.session;

import dev.lockstep.jdbc.client.ClusterClient;
import dev.lockstep.jdbc.client.Execution;
import dev.lockstep.jdbc.client.ExecutionRequest;
import dev.lockstep.jdbc.config.ConnectionProperty;
import dev.lockstep.jdbc.config.ConnectionSettings;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.link.ReadTarget;
import dev.lockstep.jdbc.text.StatementTexts;
import dev.lockstep.jdbc.text.TransactionControl;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.SqlModes;
import java.sql.SQLException;
import java.sql.SQLWarning;

/**
 * Runs a connection's statements, in autocommit mode or in its current transaction, and begins and
 * ends its transactions. Not thread-safe, except for the getters.
 */
public final class SessionTransactions {
  /**
   * The maximum number of attempts for a statement that keeps failing because other clients change
   * the schema concurrently.
   */
  private static final int ATTEMPTS_MAX = 1_000;

  private final ConnectionSettings settings;
  private final ClusterClient client;
  private final ConnectionWarnings warnings;
  private final Runnable onEnd;
  private final boolean readsFollowers;
  private final ConnectionSession session;
  private final SessionRunner sessionRunner;
  private final ExplicitTransaction explicit;
  private final ConnectionIsolation isolation;
  private final FailedStatement failed;
  private volatile boolean autoCommit = true;
  private volatile boolean readOnly;

  /** The error of the latest failed commit, which belongs to a transaction that is over. */
  private SQLException commitFailure;

  /** Creates the transactions of a new connection, which calls {@code onEnd} when one ends. */
  public SessionTransactions(
      ConnectionSettings settings,
      ClusterClient client,
      ConnectionWarnings warnings,
      Runnable onEnd) {
    this.settings = settings;
    this.client = client;
    this.warnings = warnings;
    this.onEnd = onEnd;
    this.session = new ConnectionSession(client, settings.firstZone(), !settings.namesDialect());
    client.describeWith(session::changed);
    this.sessionRunner = new SessionRunner(this, client, session);
    this.explicit = new ExplicitTransaction(client, session);
    this.failed = new FailedStatement(client, session, settings);
    this.isolation =
        new ConnectionIsolation(this, client, session, settings.get(ConnectionProperty.ISOLATION));
    this.readOnly = settings.get(ConnectionProperty.READ_ONLY);
    this.readsFollowers = settings.get(ConnectionProperty.TARGET_SERVER_TYPE) != ReadTarget.PRIMARY;
  }

  /** Rolls back, and restores the session of a new connection. */
  public void reset() throws SQLException {
    explicit.forget();
    rollback();
    session.discard();
    client.setForeignKeys(true);
    autoCommit = true;
    readOnly = settings.get(ConnectionProperty.READ_ONLY);
  }

  public ConnectionSession session() {
    return session;
  }

  public ConnectionIsolation isolation() {
    return isolation;
  }

  boolean isStandardMode() {
    return settings.isStandardMode();
  }

  public boolean isReadOnly() {
    return readOnly;
  }

  public void setReadOnly(boolean enable) {
    readOnly = enable;
  }

  public boolean isAutoCommit() {
    return autoCommit;
  }

  public void setAutoCommit(boolean enable) throws SQLException {
    boolean wasAborted = failed.hasAborted();
    try {
      if (enable && !autoCommit) {
        commit();
      } else if (!enable && autoCommit && explicit.isOpen()) {
        control(TransactionControl.COMMIT);
      }
    } finally {
      // With pgjdbc the mode changes after an aborted transaction too, and callers rely on that.
      if (wasAborted) {
        autoCommit = enable;
      }
    }
    autoCommit = enable;
  }

  public void commit() throws SQLException {
    endTransaction(true, () -> session.end(true, client::commit));
  }

  public void rollback() throws SQLException {
    endTransaction(false, () -> session.end(false, client::rollback));
  }

  void warn(SQLWarning warning) {
    warnings.add(warning);
  }

  /** Runs a statement's request in the current transaction, or in autocommit mode. */
  public Execution execute(ExecutionRequest request) throws SQLException {
    failed.check(request);
    TransactionControl control =
        request.calls().size() == 1 ? TransactionControl.of(request.calls().get(0).sql()) : null;
    Execution ofIsolation = isRepeatedBegin(control) ? null : isolation.execute(request);
    if (ofIsolation != null) {
      return ofIsolation;
    }
    if (control != null) {
      return control(control, request);
    }
    if (!failed.hasAborted()) {
      // In an aborted transaction, only a text that begins with its end gets this far.
      explicit.checkNotLost();
    }
    client.advisoryLocks().confirm(request.timeoutMillis());
    Execution ofSession = sessionRunner.execute(request);
    if (ofSession != null) {
      return ofSession;
    }
    return request.calls().size() == 1
        ? ForeignKeysPragma.execute(client, request, this::send)
        : send(request);
  }

  /** Sends a request to the cluster, with the session's settings. */
  Execution send(ExecutionRequest plain) throws SQLException {
    ExecutionRequest split = plain.with(StatementTexts.split(plain.calls()));
    ExecutionRequest request = isolation.appliedTo(sessionRunner.withSettings(split));
    boolean follower = readOnly && readsFollowers;
    client.setIsolation(isolation.wanted());
    try {
      for (int attempt = 1; ; attempt++) {
        try {
          if (!isTransactional()) {
            return client.execute(request, follower);
          }
          Execution step = client.executeStep(request, follower);
          session.executed(request.calls().get(0).sql());
          failed.executed(request, step);
          return step;
        } catch (SQLException e) {
          if (!SqlModes.SCHEMA_CHANGED.equals(e.getSQLState()) || attempt == ATTEMPTS_MAX) {
            throw e;
          }
        }
      }
    } finally {
      explicit.executed();
      session.followConflict();
    }
  }

  /** Lets the error of an application's statement take its effect on the open transaction. */
  public void statementFailed(SQLException error) {
    if (isTransactional() && !error.equals(commitFailure)) {
      failed.record(error);
    }
  }

  /** Returns a number that identifies the open transaction, or -1 in autocommit mode. */
  public long transaction() {
    return isTransactional() ? failed.transaction() : -1;
  }

  private Execution control(TransactionControl control, ExecutionRequest request)
      throws SQLException {
    if (request.expectation() == Expectation.ROWS) {
      throw DriverSqlState.WRONG_KIND_OF_RESULT.exception("No results were returned by the query.");
    }
    if (control == TransactionControl.COMMIT && !isTransactional()) {
      // COMMIT without a transaction is only a warning. Scripts for other databases often end with
      // COMMIT, and autocommit has already committed their work.
      warn(
          new SQLWarning(
              "there is no transaction to commit", DriverSqlState.NO_TRANSACTION.code()));
    } else if (isStandardMode()) {
      controlAsPostgres(control);
    } else {
      control(control);
    }
    return Execution.ofNothing(request);
  }

  private boolean isRepeatedBegin(TransactionControl control) {
    return control == TransactionControl.BEGIN
        && isStandardMode()
        && (explicit.isOpen() || client.isInTransaction());
  }

  /** In PostgreSQL, a BEGIN, COMMIT or ROLLBACK that has nothing to do is no error. */
  private void controlAsPostgres(TransactionControl control) throws SQLException {
    if (isRepeatedBegin(control)) {
      warn(
          new SQLWarning(
              "there is already a transaction in progress",
              DriverSqlState.WRONG_TRANSACTION_STATE.code()));
    } else if (control == TransactionControl.BEGIN || explicit.isOpen()) {
      control(control);
    } else if (autoCommit) {
      warn(
          new SQLWarning(
              "there is no transaction in progress", DriverSqlState.NO_TRANSACTION.code()));
    } else if (control == TransactionControl.COMMIT) {
      commit();
    } else {
      rollback();
    }
  }

  /**
   * Returns whether the next statement will run in a transaction, because autocommit is off or the
   * application has executed BEGIN.
   */
  public boolean isTransactional() {
    return !autoCommit || explicit.isOpen();
  }

  /** Executes a BEGIN, COMMIT or ROLLBACK statement. */
  public void control(TransactionControl control) throws SQLException {
    if (control == TransactionControl.BEGIN) {
      explicit.control(control, !autoCommit);
    } else {
      endTransaction(
          control == TransactionControl.COMMIT, () -> explicit.control(control, !autoCommit));
    }
  }

  /**
   * Ends the transaction. An aborted transaction is always rolled back.
   *
   * @throws SQLException 25P02 if that rollback has discarded changes that were to be committed
   */
  private void endTransaction(boolean commits, ConnectionSession.Ending ending)
      throws SQLException {
    boolean rollsBackInstead = commits && failed.hasAborted();
    SQLException refusal = rollsBackInstead ? failed.refusedCommit() : null;
    SQLWarning warning = commits && !warnings.tellOfCommit() ? failed.warningOfCommit() : null;
    onEnd.run();
    isolation.transactionEnded();
    failed.transactionEnded();
    try {
      if (rollsBackInstead) {
        explicit.forget();
        session.end(false, client::rollback);
      } else {
        ending.run();
      }
      if (refusal != null) {
        throw refusal;
      }
    } catch (SQLException e) {
      commitFailure = e;
      throw e;
    }
    if (warning != null) {
      warnings.addOfCommit(warning);
    }
  }
}
