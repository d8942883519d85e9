package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.link.Link;
import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.Fingerprint;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.RowsDigest;
import dev.lockstep.protocol.RowsSeen;
import dev.lockstep.protocol.ScriptStep;
import dev.lockstep.protocol.ServerMessage.Rows;
import dev.lockstep.protocol.StatementResult.RowSet;
import java.sql.SQLException;
import java.util.List;

/**
 * The driver's handle for a server-side cursor, from which the remaining rows of a query are
 * fetched. Tracks the rows received so far, so that the query can continue on another node after a
 * failover. Guarded by the lock of {@code ClusterClient}.
 */
public final class Cursor {
  private final ExecutionRequest request;
  private final int result;
  private final List<Column> columns;
  private final RowsDigest received = new RowsDigest();
  private final boolean alone;

  /** The transaction that opened this cursor, or null in autocommit mode. */
  private final Transaction transaction;

  /** The transaction at READ COMMITTED in which the query was an early read, or null. */
  private Transaction earlyIn;

  /**
   * The fingerprint (hash) of the entire result. Null unless the query ran in a read-write
   * transaction.
   */
  private Fingerprint whole;

  private Link link;
  private long id;
  private boolean complete;
  private boolean closed;

  /** The error of a failed fetch, or null. */
  private SQLException failure;

  /**
   * Whether the driver has closed the server-side cursor. The application's result set may still be
   * open.
   */
  private boolean detached;

  /**
   * Rows that have arrived from a node but have not been given to the application yet, or null. The
   * next fetch returns them. They are left over when a {@link TransactionUpgrade} makes the
   * transaction read-write and reruns the query.
   */
  private Rows pending;

  /**
   * The replacement of this cursor, or null. A cursor is replaced when an {@link
   * TransactionUpgrade} makes the transaction read-write and runs the query again.
   */
  private Cursor successor;

  /**
   * Creates a cursor for a result whose first batch of rows has arrived.
   *
   * @param result the result's index among the results of the request
   * @param alone whether this is the request's only result. Only then can the query continue on
   *     another node after a failover
   */
  Cursor(
      ExecutionRequest request,
      int result,
      boolean alone,
      RowSet rows,
      Transaction transaction,
      Link link) {
    this.request = request;
    this.result = result;
    this.alone = alone;
    this.columns = rows.columns();
    this.transaction = transaction;
    movedTo(link, rows.cursor());
    received(rows.batch(), false);
  }

  Link link() {
    return link;
  }

  long id() {
    return id;
  }

  ExecutionRequest request() {
    return request;
  }

  List<Column> columns() {
    return columns;
  }

  Transaction transaction() {
    return transaction;
  }

  void markAsEarlyReadOf(Transaction reader) {
    earlyIn = reader;
  }

  Transaction earlyIn() {
    return earlyIn;
  }

  boolean canMove() {
    return alone;
  }

  void movedTo(Link newLink, long newId) {
    link = newLink;
    id = newId;
    detached = false;
  }

  void received(RowBatch batch, boolean last) {
    received.add(batch);
    complete = last;
    failure = null;
  }

  /** Whether all rows were received. */
  boolean isComplete() {
    return complete;
  }

  /** Returns whether more rows can be fetched: the result is not exhausted, closed or failed. */
  boolean isOpen() {
    return !complete && !closed && failure == null;
  }

  /** Returns whether the node still has this cursor open, as far as the client knows. */
  boolean isHeld() {
    return !detached && link.isOpen();
  }

  /**
   * Records that the server-side cursor has been closed. If the application fetches more rows, the
   * driver reruns the query, as it does after a failover.
   */
  void detach() {
    detached = true;
  }

  void failed(SQLException reason) {
    if (failure == null) {
      failure = reason;
    }
  }

  /** Returns the error of a fetch that failed since rows were last received, or null. */
  SQLException failure() {
    return failure;
  }

  /**
   * Makes this cursor continue with the result of a rerun of its query. The caller has already
   * skipped the rows that the application received from the first run.
   *
   * @param rows the next rows, already fetched from the rerun
   * @param rest the cursor for the rerun's remaining rows, or null if there are none
   */
  void continueWith(RowBatch rows, Cursor rest) {
    pending = rest == null || rows.rowCount() > 0 ? new Rows(rows, rest == null) : null;
    successor = rest;
  }

  /** Removes and returns the rows that were already fetched, or returns null if there are none. */
  Rows takePending() {
    Rows rows = pending;
    pending = null;
    return rows;
  }

  /** Returns the cursor to fetch from: the replacement if there is one, otherwise this cursor. */
  Cursor current() {
    return successor == null ? this : successor;
  }

  void isCoveredBy(Fingerprint step) {
    whole = step;
  }

  /**
   * Returns whether the query can continue after a failover only inside its transaction. That is so
   * if its rows may include uncommitted writes, or must agree with those of other queries.
   */
  boolean needsTransaction() {
    return whole != null || (transaction != null && !transaction.hasOneStep());
  }

  /**
   * Records that the application closed the result. If the transaction is replayed after a
   * failover, the new leader then need not keep the remaining rows.
   */
  void closed() {
    closed = true;
    pending = null;
  }

  /**
   * Returns the number of rows received and a fingerprint (hash) of the result. Another node needs
   * both to resume the query after a failover.
   */
  RowsSeen seen() {
    RowsSeen seen = received.seen();
    return whole == null ? seen : new RowsSeen(seen.count(), whole);
  }

  ScriptStep.Fetched fetched() {
    return new ScriptStep.Fetched(result, received.seen(), complete || (closed && whole != null));
  }
}
