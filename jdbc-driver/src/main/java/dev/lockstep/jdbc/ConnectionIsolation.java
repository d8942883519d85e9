package dev.lockstep.jdbc;

import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.jdbc.client.ClusterClient;
import dev.lockstep.jdbc.client.Execution;
import dev.lockstep.jdbc.client.ExecutionRequest;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.Isolation;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.Objects;
import java.util.Optional;

/**
 * A connection's isolation level, as JDBC and SQL set and show it. Without the property {@code
 * isolation} it is always SERIALIZABLE. Not thread-safe, except for the getters.
 */
final class ConnectionIsolation {
  static final String SETTING = "transaction_isolation";
  static final String DEFAULT_SETTING = "default_transaction_isolation";

  private final LockstepConnection connection;
  private final ClusterClient client;
  private final boolean isFixed;
  private final Isolation initial;
  private volatile Isolation ofSession;

  /** The level of the current transaction alone, or null if it has the session's. */
  private volatile Isolation ofTransaction;

  ConnectionIsolation(
      LockstepConnection connection, ClusterClient client, Optional<Isolation> property) {
    this.connection = connection;
    this.client = client;
    this.isFixed = property.isEmpty();
    this.initial = property.orElse(Isolation.SERIALIZABLE);
    this.ofSession = initial;
  }

  /** Returns the level to ask the node for. */
  Isolation wanted() {
    Isolation own = ofTransaction;
    return own != null ? own : ofSession;
  }

  /** Adds the levels that differ from those of a new connection. */
  SessionSettings addTo(SessionSettings settings) {
    SessionSettings all = settings;
    if (wanted() != initial) {
      all = all.with(SETTING, wanted().sqlName());
    }
    return ofSession == initial ? all : all.with(DEFAULT_SETTING, ofSession.sqlName());
  }

  /** Returns the JDBC constant of the level that is in force. */
  int jdbcLevel() {
    return toJdbc(wanted());
  }

  /** Returns the JDBC constant of the level that a new connection gets. */
  int initialJdbcLevel() {
    return toJdbc(initial);
  }

  private int toJdbc(Isolation level) {
    return granted(level) == Isolation.READ_COMMITTED
        ? Connection.TRANSACTION_READ_COMMITTED
        : Connection.TRANSACTION_SERIALIZABLE;
  }

  private Isolation granted(Isolation level) {
    return level.inVersion(client.welcome().version());
  }

  /** Sets the session's level. Call between transactions. */
  void setJdbcLevel(int level) throws SQLException {
    Isolation named =
        switch (level) {
          case Connection.TRANSACTION_READ_UNCOMMITTED, Connection.TRANSACTION_READ_COMMITTED ->
              Isolation.READ_COMMITTED;
          case Connection.TRANSACTION_REPEATABLE_READ, Connection.TRANSACTION_SERIALIZABLE ->
              Isolation.SERIALIZABLE;
          default ->
              throw DriverSqlState.INVALID_ARGUMENT.exception("unknown isolation level " + level);
        };
    ofSession = isFixed ? initial : named;
    ofTransaction = null;
  }

  void transactionEnded() {
    ofTransaction = null;
  }

  void reset() {
    ofSession = initial;
    ofTransaction = null;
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
      case SHOW_TRANSACTION ->
          Execution.ofText(request, statement.label(), granted(wanted()).sqlName());
      case SHOW_SESSION ->
          Execution.ofText(request, statement.label(), granted(ofSession).sqlName());
      case BEGIN -> {
        connection.control(TransactionControl.BEGIN);
        ofTransaction = Objects.requireNonNullElse(statement.level(), wanted());
        yield Execution.ofNothing(request);
      }
      case SET_TRANSACTION -> {
        setForTransaction(Objects.requireNonNullElse(statement.level(), ofSession));
        yield Execution.ofNothing(request);
      }
      case SET_SESSION -> {
        if (client.isInTransaction()) {
          ofTransaction = wanted();
        }
        ofSession = Objects.requireNonNullElse(statement.level(), initial);
        yield Execution.ofNothing(request);
      }
    };
  }

  private void setForTransaction(Isolation level) throws SQLException {
    if (!connection.isTransactional()) {
      connection.warn(
          new SQLWarning(
              "SET TRANSACTION has no effect outside a transaction",
              DriverSqlState.NO_TRANSACTION.code()));
    } else if (client.isInTransaction() && level != wanted()) {
      throw DriverSqlState.WRONG_TRANSACTION_STATE.exception(
          "SET TRANSACTION ISOLATION LEVEL must be the first statement of its transaction");
    } else {
      ofTransaction = level;
    }
  }
}
