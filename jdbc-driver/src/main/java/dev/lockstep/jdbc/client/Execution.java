package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.link.Link;
import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.RowReader;
import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.StatementResult.RowSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The results and open cursors of an executed request. */
public final class Execution {
  private static final StatementResult NOTHING = StatementResult.ofCounts(0);

  private final List<StatementResult> results;
  private final String warning;
  private final boolean wrote;

  /** The cursors of results that have more rows, by cursor id. */
  private final Map<Long, Cursor> cursors = new LinkedHashMap<>(2);

  /**
   * Collects the results and cursors from a node's response.
   *
   * @param transaction the transaction that ran the request, or null in autocommit mode
   */
  Execution(ExecutionRequest request, Executed answer, Transaction transaction, Link link) {
    this.results = answer.results();
    this.warning = answer.warning();
    this.wrote = answer.wrote();
    for (int i = 0; i < results.size(); i++) {
      RowSet rows = results.get(i).rows();
      if (rows != null && rows.cursor() != 0) {
        cursors.put(
            rows.cursor(), new Cursor(request, i, results.size() == 1, rows, transaction, link));
      }
    }
  }

  private Execution(
      List<StatementResult> results, String warning, boolean wrote, Map<Long, Cursor> cursors) {
    this.results = results;
    this.warning = warning;
    this.wrote = wrote;
    this.cursors.putAll(cursors);
  }

  /**
   * Returns a copy whose results are padded with update counts of 0. The padding supplies results
   * for a script's PRAGMA statements that the driver handled itself.
   *
   * @param before the number of counts to add at the start
   * @param after the number of counts to add at the end
   */
  public Execution between(int before, int after) {
    List<StatementResult> all = new ArrayList<>(Collections.nCopies(before, NOTHING));
    all.addAll(results);
    all.addAll(Collections.nCopies(after, NOTHING));
    return new Execution(all, warning, wrote, cursors);
  }

  /** Returns an update count of 0, for a statement that the driver handled itself. */
  public static Execution ofNothing(ExecutionRequest request) {
    return new Execution(request, new Executed(0, false, List.of(NOTHING)), null, null);
  }

  /** Returns one row with one text, for a query that the driver answered itself. */
  public static Execution ofText(ExecutionRequest request, String label, String value) {
    return ofRow(request, List.of(new Column(label, "", "TEXT")), new Object[] {value}, "");
  }

  /** Returns one row, for a query that the driver answered itself. */
  public static Execution ofRow(
      ExecutionRequest request, List<Column> columns, Object[] row, String warning) {
    return ofRows(request, columns, List.<Object[]>of(row), warning);
  }

  /** Returns rows that the driver has computed itself. */
  public static Execution ofRows(
      ExecutionRequest request, List<Column> columns, List<Object[]> values, String warning) {
    RowSet rows = new RowSet(false, columns, RowBatch.of(values), 0);
    return new Execution(
        request,
        new Executed(0, false, List.of(StatementResult.ofRows(rows)), warning),
        null,
        null);
  }

  /** Returns the values of a query that has given one row. */
  public Object[] firstRow() {
    RowSet rows = results.get(0).rows();
    RowReader reader = new RowReader(rows.batch(), rows.columns().size());
    reader.next();
    Object[] values = new Object[rows.columns().size()];
    Arrays.setAll(values, reader::value);
    return values;
  }

  /** Returns the number of results that have rows other than generated keys. */
  public long countResultSets() {
    return results.stream()
        .filter(each -> each.rows() != null && !each.rows().generatedKeys())
        .count();
  }

  /** Returns whether the node has reported a write, also one by a query that calls a function. */
  public boolean wrote() {
    return wrote;
  }

  /** Returns the node's warning message, or an empty string if there is none. */
  public String warning() {
    return warning;
  }

  /** Concatenates the results of an SQL script that was executed as several requests. */
  public static Execution concat(List<Execution> parts) {
    Execution all =
        new Execution(
            parts.stream().flatMap(part -> part.results.stream()).toList(),
            parts.stream()
                .map(Execution::warning)
                .filter(warning -> !warning.isEmpty())
                .collect(Collectors.joining("; ")),
            parts.stream().anyMatch(part -> part.wrote),
            Map.of());
    parts.forEach(part -> all.cursors.putAll(part.cursors));
    return all;
  }

  public List<StatementResult> results() {
    return results;
  }

  /** Returns the cursor for the remaining rows, or null if the row set is complete. */
  public Cursor cursorOf(RowSet rows) {
    return cursors.get(rows.cursor());
  }

  /** Returns the cursors of all results that have more rows. */
  List<Cursor> cursors() {
    return cursors.isEmpty() ? List.of() : List.copyOf(cursors.values());
  }
}
