package dev.lockstep.jdbc.session;

import dev.lockstep.jdbc.cache.SqlTraits;
import dev.lockstep.jdbc.client.ClusterClient;
import dev.lockstep.jdbc.client.Execution;
import dev.lockstep.jdbc.client.ExecutionRequest;
import dev.lockstep.jdbc.config.FirstSettings;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.text.TransactionControl;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.Isolation;
import dev.lockstep.protocol.SessionSettings;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.Objects;
import java.util.Optional;

/**
 * A connection's isolation level, as JDBC and SQL set and show it, and the access mode that SQL
 * sets with it. With {@code isolation=alwaysSerializable} the level is fixed. Not thread-safe,
 * except for the getters.
 */
public final class ConnectionIsolation {
  static final String SETTING = FirstSettings.ISOLATION;
  static final String DEFAULT_SETTING = FirstSettings.DEFAULT_ISOLATION;

  private static final String READ_ONLY = "transaction_read_only";
  private static final String DEFAULT_READ_ONLY = "default_transaction_read_only";

  private final SessionTransactions transactions;
  private final ClusterClient client;

  /** Keeps the session's level and access mode as settings, so that a rollback undoes a change. */
  private final ConnectionSession session;

  private final boolean isFixed;
  private final Isolation initial;

  /** The level of the current transaction alone, or null if it has the session's. */
  private volatile Isolation ofTransaction;

  /** Whether SQL has made the current transaction read-only, or null if the session decides. */
  private Boolean isTransactionReadOnly;

  ConnectionIsolation(
      SessionTransactions transactions,
      ClusterClient client,
      ConnectionSession session,
      Optional<Isolation> property) {
    this.transactions = transactions;
    this.client = client;
    this.session = session;
    this.isFixed = property.isEmpty();
    this.initial = property.orElse(Isolation.SERIALIZABLE);
  }

  /** Returns the level to ask the node for. */
  Isolation wanted() {
    Isolation own = ofTransaction;
    return own != null ? own : ofSession();
  }

  private Isolation ofSession() {
    String name = session.get(DEFAULT_SETTING);
    if (name == null) {
      return initial;
    }
    return name.equals(Isolation.READ_COMMITTED.sqlName())
        ? Isolation.READ_COMMITTED
        : Isolation.SERIALIZABLE;
  }

  private void setOfSession(Isolation level, boolean inTransaction) throws SQLException {
    session.set(DEFAULT_SETTING, level == initial ? null : level.sqlName(), false, inTransaction);
  }

  private boolean isReadOnly() {
    return isTransactionReadOnly != null
        ? isTransactionReadOnly
        : session.get(DEFAULT_READ_ONLY) != null;
  }

  /** Returns a request that has the transaction's access mode, and tells its level to SQL. */
  ExecutionRequest appliedTo(ExecutionRequest plain) {
    ExecutionRequest request = isReadOnly() ? plain.forReading() : plain;
    SessionSettings settings = request.settings();
    if (wanted() != initial) {
      settings = settings.with(SETTING, wanted().sqlName());
    }
    if (request.readOnly() && SqlTraits.of(request.calls().get(0).sql()).namesReadOnly()) {
      settings = settings.with(READ_ONLY, "on");
    }
    return request.with(settings);
  }

  /** Returns the JDBC constant of the level that is in force. */
  public int jdbcLevel() {
    return toJdbc(wanted());
  }

  /** Returns the JDBC constant of the level that a new connection gets. */
  public int initialJdbcLevel() {
    return toJdbc(initial);
  }

  private static int toJdbc(Isolation level) {
    return level == Isolation.READ_COMMITTED
        ? Connection.TRANSACTION_READ_COMMITTED
        : Connection.TRANSACTION_SERIALIZABLE;
  }

  /** Sets the session's level. Call between transactions. */
  public void setJdbcLevel(int level) throws SQLException {
    Isolation named =
        switch (level) {
          case Connection.TRANSACTION_READ_UNCOMMITTED, Connection.TRANSACTION_READ_COMMITTED ->
              Isolation.READ_COMMITTED;
          case Connection.TRANSACTION_REPEATABLE_READ, Connection.TRANSACTION_SERIALIZABLE ->
              Isolation.SERIALIZABLE;
          default ->
              throw DriverSqlState.INVALID_ARGUMENT.exception("unknown isolation level " + level);
        };
    setOfSession(isFixed ? initial : named, session.hasUncommittedChange());
    ofTransaction = null;
  }

  void transactionEnded() {
    ofTransaction = null;
    isTransactionReadOnly = null;
  }

  /** Executes a request that sets or shows the level. Returns null for any other request. */
  Execution execute(ExecutionRequest request) throws SQLException {
    IsolationStatement statement =
        isFixed
            ? IsolationStatement.ofShow(request.calls())
            : IsolationStatement.of(request.calls());
    if (statement == null) {
      return null;
    }
    boolean shows = statement.label() != null;
    if (request.expectation() == (shows ? Expectation.COUNT : Expectation.ROWS)) {
      throw DriverSqlState.WRONG_KIND_OF_RESULT.exception(
          shows
              ? "A result was returned when none was expected."
              : "No results were returned by the query.");
    }
    return switch (statement.kind()) {
      case SHOW_TRANSACTION -> Execution.ofText(request, statement.label(), wanted().sqlName());
      case SHOW_SESSION -> Execution.ofText(request, statement.label(), ofSession().sqlName());
      case BEGIN -> {
        transactions.control(TransactionControl.BEGIN);
        ofTransaction = Objects.requireNonNullElse(statement.level(), wanted());
        isTransactionReadOnly = statement.readOnly();
        yield Execution.ofNothing(request);
      }
      case SET_TRANSACTION -> {
        setForTransaction(statement);
        yield Execution.ofNothing(request);
      }
      case SET_SESSION -> {
        setForSession(statement);
        yield Execution.ofNothing(request);
      }
    };
  }

  private void setForSession(IsolationStatement statement) throws SQLException {
    if (client.isInTransaction()) {
      ofTransaction = wanted();
      isTransactionReadOnly = isReadOnly();
    }
    if (statement.setsLevel()) {
      setOfSession(
          Objects.requireNonNullElse(statement.level(), initial), transactions.isTransactional());
    }
    if (statement.readOnly() != null) {
      session.set(
          DEFAULT_READ_ONLY,
          statement.readOnly() ? "on" : null,
          false,
          transactions.isTransactional());
    }
  }

  private void setForTransaction(IsolationStatement statement) throws SQLException {
    Isolation level =
        statement.setsLevel()
            ? Objects.requireNonNullElse(statement.level(), ofSession())
            : wanted();
    boolean readOnly = Objects.requireNonNullElse(statement.readOnly(), isReadOnly());
    if (!transactions.isTransactional()) {
      transactions.warn(
          new SQLWarning(
              "SET TRANSACTION has no effect outside a transaction",
              DriverSqlState.NO_TRANSACTION.code()));
    } else if (client.isInTransaction() && level != wanted()) {
      throw DriverSqlState.WRONG_TRANSACTION_STATE.exception(
          "SET TRANSACTION ISOLATION LEVEL must be the first statement of its transaction");
    } else if (client.isInTransaction() && isReadOnly() && !readOnly) {
      throw DriverSqlState.WRONG_TRANSACTION_STATE.exception(
          "SET TRANSACTION READ WRITE must be the first statement of its transaction");
    } else {
      ofTransaction = level;
      isTransactionReadOnly = readOnly;
    }
  }
}
