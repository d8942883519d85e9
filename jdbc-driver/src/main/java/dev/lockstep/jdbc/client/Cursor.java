package dev.lockstep.jdbc.client;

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
 * The rest of a result at the node that holds it, and what has been received of it so far, so that
 * it can go on at another node. Guarded by the client's lock.
 */
public final class Cursor {
  private final Request request;
  private final int result;
  private final List<Column> columns;
  private final RowsDigest received = new RowsDigest();
  private final boolean alone;

  /** The transaction it belongs to, or null. */
  private final Transaction transaction;

  /** Of its step, if that covers all rows, as in a transaction that may write; else null. */
  private Fingerprint whole;

  private Link link;
  private long id;
  private boolean complete;
  private boolean closed;

  /** Why its node has stopped giving rows; null if it has not. */
  private SQLException failure;

  /** Whether its node has been told to let it go, though the application may still read it. */
  private boolean detached;

  /** Rows that come next, from the transaction that has taken the place of its own; or null. */
  private Rows pending;

  /** Where the rows after those come from; or null. */
  private Cursor successor;

  /**
   * @param result its place among the results of the request
   * @param alone whether it is the only result, so that it can go on without the others
   */
  Cursor(
      Request request, int result, boolean alone, RowSet rows, Transaction transaction, Link link) {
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

  Request request() {
    return request;
  }

  List<Column> columns() {
    return columns;
  }

  Transaction transaction() {
    return transaction;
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

  /** Whether the application can still get rows that were not received. */
  boolean isOpen() {
    return !complete && !closed && failure == null;
  }

  /** Whether the node at its link has it, as far as is known. */
  boolean isHeld() {
    return !detached && link.isOpen();
  }

  /** It is given back to its node, and goes on as if that were lost. */
  void detach() {
    detached = true;
  }

  void failed(SQLException reason) {
    if (failure == null) {
      failure = reason;
    }
  }

  /** Null if no fetch has failed since the last rows came. */
  SQLException failure() {
    return failure;
  }

  /**
   * Goes on with another result, which has begun with the same rows.
   *
   * @param rows what was received of that one beyond those
   * @param rest null if these are the last
   */
  void continueWith(RowBatch rows, Cursor rest) {
    pending = rest == null || rows.rowCount() > 0 ? new Rows(rows, rest == null) : null;
    successor = rest;
  }

  /** Rows that need no fetch, once; or null. */
  Rows takePending() {
    Rows rows = pending;
    pending = null;
    return rows;
  }

  /** The cursor that is asked in place of this one. */
  Cursor current() {
    return successor == null ? this : successor;
  }

  void isCoveredBy(Fingerprint step) {
    whole = step;
  }

  /** Whether it may show its transaction's own writes, and so can move only together with that. */
  boolean needsTransaction() {
    return whole != null;
  }

  /** The application wants no more rows, so the next leader need not keep them. */
  void closed() {
    closed = true;
    pending = null;
  }

  /** What tells another node where to go on. */
  RowsSeen seen() {
    RowsSeen seen = received.seen();
    return whole == null ? seen : new RowsSeen(seen.count(), whole);
  }

  ScriptStep.Fetched fetched() {
    return new ScriptStep.Fetched(result, received.seen(), complete || (closed && whole != null));
  }
}
