package dev.lockstep.jdbc.client;

import dev.lockstep.protocol.ServerMessage.Executed;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.StatementResult.RowSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What an executed request gave. */
public final class Execution {
  private static final StatementResult NOTHING = StatementResult.ofCounts(0);

  private final List<StatementResult> results;
  private final String warning;

  /** By their numbers at the node that has executed; of the results that did not come whole. */
  private final Map<Long, Cursor> cursors = new LinkedHashMap<>(2);

  /**
   * @param transaction the one it belongs to, or null
   */
  Execution(Request request, Executed answer, Transaction transaction, Link link) {
    this.results = answer.results();
    this.warning = answer.warning();
    for (int i = 0; i < results.size(); i++) {
      RowSet rows = results.get(i).rows();
      if (rows != null && rows.cursor() != 0) {
        cursors.put(
            rows.cursor(), new Cursor(request, i, results.size() == 1, rows, transaction, link));
      }
    }
  }

  private Execution(List<StatementResult> results, String warning, Map<Long, Cursor> cursors) {
    this.results = results;
    this.warning = warning;
    this.cursors.putAll(cursors);
  }

  /** The same with results of statements that changed no row, before and after the others. */
  public Execution between(int before, int after) {
    List<StatementResult> all = new ArrayList<>(Collections.nCopies(before, NOTHING));
    all.addAll(results);
    all.addAll(Collections.nCopies(after, NOTHING));
    return new Execution(all, warning, cursors);
  }

  /** What needed no node: a statement that changed no row. */
  public static Execution ofNothing(Request request) {
    return new Execution(request, new Executed(0, false, List.of(NOTHING)), null, null);
  }

  /** What the node warns of, or the empty text. */
  public String warning() {
    return warning;
  }

  public List<StatementResult> results() {
    return results;
  }

  /** Where the rest of these rows is, or null if they are all. */
  public Cursor cursorOf(RowSet rows) {
    return cursors.get(rows.cursor());
  }

  /** Those of the results that did not come whole. */
  List<Cursor> cursors() {
    return List.copyOf(cursors.values());
  }
}
