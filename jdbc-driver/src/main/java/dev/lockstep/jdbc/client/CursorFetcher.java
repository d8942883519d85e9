package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.error.DriverLog;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.error.NodeFailure;
import dev.lockstep.jdbc.link.ClientOptions;
import dev.lockstep.jdbc.link.Link;
import dev.lockstep.jdbc.link.Links;
import dev.lockstep.jdbc.link.NetworkTimeoutException;
import dev.lockstep.jdbc.link.ReadTarget;
import dev.lockstep.protocol.ClientMessage;
import dev.lockstep.protocol.RowsSeen;
import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.protocol.ServerMessage.Failure;
import dev.lockstep.protocol.ServerMessage.Rows;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.StatementResult.RowSet;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/**
 * Fetches further rows of a query's result from its server-side cursor. If the node that holds the
 * cursor is lost, continues on another node. Callers hold the lock of the {@link ClusterClient}.
 */
final class CursorFetcher {
  private final ClusterClient client;
  private final ClientOptions options;
  private final ClientState state;
  private final Links links;
  private final RequestSender sender;

  CursorFetcher(ClusterClient client, ClientState state, Links links, RequestSender sender) {
    this.client = client;
    this.options = client.options();
    this.state = state;
    this.links = links;
    this.sender = sender;
  }

  Rows fetch(Cursor result, int fetchSize) throws SQLException, InterruptedException {
    Transaction reader = result.earlyIn();
    if (reader == null) {
      return next(result, fetchSize);
    }
    try {
      return next(result, fetchSize);
    } catch (SQLException e) {
      if (DriverSqlState.TRANSACTION_LOST.code().equals(e.getSQLState())) {
        client.transactions().lose(reader, e);
      }
      throw e;
    } finally {
      reader.used();
    }
  }

  private Rows next(Cursor result, int fetchSize) throws SQLException, InterruptedException {
    Rows pending = result.takePending();
    if (pending != null) {
      return pending;
    }
    Cursor cursor = result.current();
    if (cursor.failure() != null && !cursor.isHeld()) {
      throw DriverSqlState.NO_CURRENT_ROW.exception("the result is closed", cursor.failure());
    }
    Rows rows = cursor.isHeld() ? fetchHere(cursor, fetchSize) : null;
    if (rows == null) {
      rows = fetchElsewhere(cursor, fetchSize);
    }
    cursor.received(rows.batch(), rows.last());
    return rows;
  }

  /**
   * Fetches the next rows from the node that holds the server-side cursor. Returns null if that
   * node is unreachable or can no longer serve the query.
   */
  private Rows fetchHere(Cursor cursor, int fetchSize) throws SQLException, InterruptedException {
    Link link = cursor.link();
    ClientMessage fetch = new ClientMessage.Fetch(cursor.id(), fetchSize);
    Retry retry = new Retry(new IdempotentRequest(fetch), options.failoverTimeoutMillis(), 0);
    while (true) {
      ServerMessage answer;
      try {
        answer = links.call(link, fetch, 0);
      } catch (NetworkTimeoutException e) {
        throw sender.networkTimeout(e);
      } catch (IOException e) {
        DriverLog.fine("a result was lost with its link", e);
        links.lost(link);
        return null;
      }
      if (answer instanceof Rows rows) {
        return rows;
      }
      if (!(answer instanceof Failure failure)) {
        throw RequestSender.unexpected(answer);
      }
      NodeFailure reason = new NodeFailure(failure);
      switch (failure.kind()) {
        case BUSY -> {
          retry.failed(reason);
          retry.pause(links.cluster());
        }
        case NOT_LEADER, OUTCOME_UNKNOWN, UNAVAILABLE -> {
          links.leave(link);
          return null;
        }
        default -> {
          SQLException error = reason.toSqlException();
          cursor.failed(error);
          throw error;
        }
      }
    }
  }

  private Rows fetchElsewhere(Cursor cursor, int fetchSize) throws SQLException {
    client.checkOpen();
    if (!cursor.canMove()) {
      throw DriverSqlState.TRANSACTION_LOST.exception(
          "the node with the rest of the result was lost, and a text with several results cannot"
              + " continue elsewhere; run it again");
    }
    ExecutionRequest again = cursor.request().again(fetchSize);
    RowsSeen seen = cursor.seen();
    Transaction transaction = cursor.transaction();
    boolean inTransaction = transaction != null && transaction == state.transaction;
    if (inTransaction) {
      transaction.checkNotEnded();
    } else if (cursor.needsTransaction()) {
      throw DriverSqlState.NO_CURRENT_ROW.exception(
          "the node with the rest of the result was lost after its transaction had ended");
    }
    Exchange.Answer answer =
        sender.exchange(
            inTransaction
                ? new TransactionStep(state, transaction, again, options, seen)
                : new ResumedQuery(state, again, options, seen, cursor.earlyIn()),
            0,
            again.readOnly() && options.readTarget() != ReadTarget.PRIMARY);
    List<StatementResult> results = sender.executed(answer).results();
    RowSet rows = results.size() == 1 ? results.get(0).rows() : null;
    if (rows == null || !continues(cursor, rows, inTransaction && !transaction.isReadOnly())) {
      throw DriverSqlState.TRANSACTION_LOST.exception(
          "the node of the result was lost, and the result has other columns now");
    }
    cursor.movedTo(answer.link(), rows.cursor());
    return new Rows(rows.batch(), rows.cursor() == 0);
  }

  /**
   * Returns whether the rows have the cursor's columns.
   *
   * @param isReplayed whether the node has found the result by its fingerprint, among those of a
   *     replayed transaction. It then describes the columns as SQLite does, unlike at first
   */
  private static boolean continues(Cursor cursor, RowSet rows, boolean isReplayed) {
    return isReplayed
        ? rows.columns().size() == cursor.columns().size()
        : rows.columns().equals(cursor.columns());
  }

  void close(Cursor cursor) {
    cursor.closed();
    cursor.current().closed();
    release(cursor.current());
  }

  /** Tells the node to close the cursor. */
  void release(Cursor cursor) {
    if (cursor.isHeld()) {
      cursor.detach();
      try {
        cursor.link().send(new ClientMessage.CloseCursor(cursor.id()));
      } catch (IOException e) {
        DriverLog.fine("a cursor was lost with its link", e);
        links.lost(cursor.link());
      }
    }
  }
}
