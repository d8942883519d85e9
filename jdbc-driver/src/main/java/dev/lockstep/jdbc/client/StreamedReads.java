package dev.lockstep.jdbc.client;

import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.RowsDigest;
import dev.lockstep.protocol.RowsSeen;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.StatementResult.RowSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * What a transaction has shown since it became read-only for a large result, so that an {@link
 * Upgrade} can check it. The receipts of these steps mean nothing to a transaction that may write.
 * Guarded by the client's lock.
 */
final class StreamedReads {
  /**
   * A request and what came of it.
   *
   * @param results null for each that has no rows
   * @param failure null if there are results
   */
  record Read(Request request, List<Shown> results, SQLException failure) {}

  /**
   * The rows of a result.
   *
   * @param cursor null if they came at once
   * @param atOnce those, else null
   */
  record Shown(List<Column> columns, Cursor cursor, RowsSeen atOnce) {
    /** The rows that were received so far. */
    RowsSeen rows() {
      return cursor == null ? atOnce : cursor.seen();
    }

    boolean isComplete() {
      return cursor == null || cursor.isComplete();
    }

    boolean isOpen() {
      return cursor != null && cursor.isOpen();
    }

    /** Whether the rest of its rows will never be seen. */
    boolean isAbandoned() {
      return !isComplete() && !isOpen();
    }
  }

  private final TransactionScript before;
  private final String text;
  private final List<Read> steps = new ArrayList<>();

  /** Errors that tell about the database, but were no steps. */
  private final List<Read> refusals = new ArrayList<>();

  private boolean kept = true;

  /**
   * @param before the steps that the transaction took while it could write
   * @param text of the query for which it became read-only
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

  /** Whether nothing is missing. More than a transaction can take again is not kept. */
  boolean isKept() {
    return kept;
  }

  void add(Request request, Execution execution) {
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

  void add(Request request, SQLException failure, boolean isStep) {
    if (isStep || isOfTheDatabase(failure)) {
      add(isStep ? steps : refusals, new Read(request, List.of(), failure));
    }
  }

  private void add(List<Read> reads, Read read) {
    kept &= reads.size() < Limits.STEPS_MAX;
    if (kept) {
      reads.add(read);
    }
  }

  /** Whether it comes from schema or rows, not from a node or a limit. */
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
   * All that was shown. The steps come first, because their random values depend on their place.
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
