package dev.lockstep.jdbc.client;

import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.RowsDigest;
import dev.lockstep.protocol.RowsSeen;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.StatementResult.RowSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Records a transaction's queries and hashes of their results, from the moment the driver makes the
 * transaction read-only to stream a large result.
 *
 * <p>If the application later writes, {@link TransactionUpgrade} repeats these queries in a
 * read-write transaction and checks that the results are unchanged. The driver computes the hashes
 * itself, because the node's hashes from a read-only transaction are not valid in a read-write
 * transaction. Guarded by the client's lock.
 */
final class StreamedReads {
  /** Bounds the memory of a transaction that only reads. Beyond it, a first write fails. */
  private static final int READS_MAX = 10_000;

  /**
   * A request and its outcome.
   *
   * @param results the results, with null for each result that has no rows
   * @param failure the error, or null if the request succeeded
   */
  record Read(ExecutionRequest request, List<Shown> results, SQLException failure) {}

  /**
   * Records which rows of a query's result the application has received so far.
   *
   * @param cursor the result's cursor, or null if all rows came in the first batch
   * @param atOnce the count and digest of the rows if there is no cursor, otherwise null
   */
  record Shown(List<Column> columns, Cursor cursor, RowsSeen atOnce) {
    /** Returns the count and hash of the rows received so far. */
    RowsSeen rows() {
      return cursor == null ? atOnce : cursor.seen();
    }

    boolean isComplete() {
      return cursor == null || cursor.isComplete();
    }

    boolean isOpen() {
      return cursor != null && cursor.isOpen();
    }

    /** Returns whether the result was closed or failed before all rows were received. */
    boolean isAbandoned() {
      return !isComplete() && !isOpen();
    }
  }

  private final TransactionScript before;
  private final String text;
  private final List<Read> steps = new ArrayList<>();

  /**
   * The transaction's requests that the node rejected. They count as reads, because an error such
   * as "no such table" also tells the application something about the database. Unlike other reads,
   * they are not replayed after a failover.
   */
  private final List<Read> refusals = new ArrayList<>();

  private boolean kept = true;

  /**
   * Starts recording reads.
   *
   * @param before the requests executed while the transaction was read-write
   * @param text the SQL of the query whose large result made the transaction read-only
   */
  StreamedReads(TransactionScript before, String text) {
    this.before = before;
    this.text = text;
  }

  TransactionScript before() {
    return before;
  }

  String text() {
    return text;
  }

  /**
   * Returns whether all reads were recorded. Recording stops at the maximum number of requests per
   * transaction.
   */
  boolean isKept() {
    return kept;
  }

  void add(ExecutionRequest request, Execution execution) {
    List<Shown> results = new ArrayList<>(execution.results().size());
    for (StatementResult result : execution.results()) {
      RowSet rows = result.rows();
      results.add(rows == null ? null : shown(rows, execution.cursorOf(rows)));
    }
    add(steps, new Read(request, results, null));
  }

  private static Shown shown(RowSet rows, Cursor cursor) {
    if (cursor != null) {
      return new Shown(rows.columns(), cursor, null);
    }
    RowsDigest digest = new RowsDigest();
    digest.add(rows.batch());
    return new Shown(rows.columns(), null, digest.seen());
  }

  void add(ExecutionRequest request, SQLException failure, boolean isStep) {
    if (isStep || isOfTheDatabase(failure)) {
      add(isStep ? steps : refusals, new Read(request, List.of(), failure));
    }
  }

  private void add(List<Read> reads, Read read) {
    kept &= reads.size() < READS_MAX;
    if (kept) {
      reads.add(read);
    }
  }

  /** Returns whether the error was caused by the schema or data, not by a node or a limit. */
  static boolean isOfTheDatabase(SQLException failure) {
    String state = Objects.requireNonNullElse(failure.getSQLState(), "");
    return state.startsWith("42") || state.startsWith("22");
  }

  List<Cursor> cursors() {
    return steps.stream()
        .flatMap(read -> read.results().stream())
        .filter(shown -> shown != null && shown.cursor() != null)
        .map(Shown::cursor)
        .toList();
  }

  /**
   * Returns the reads that must be repeated before the transaction can write. Rejected requests are
   * listed last, so that the executed requests keep their positions in the transaction. A request's
   * position determines its {@code random()} values.
   */
  List<Read> all() {
    List<Read> all = new ArrayList<>(steps);
    all.addAll(refusals);
    for (Read read : steps) {
      for (Shown shown : read.results()) {
        SQLException late =
            shown == null || shown.cursor() == null ? null : shown.cursor().failure();
        if (late != null && isOfTheDatabase(late)) {
          all.add(new Read(read.request(), List.of(), late));
        }
      }
    }
    return all;
  }
}
