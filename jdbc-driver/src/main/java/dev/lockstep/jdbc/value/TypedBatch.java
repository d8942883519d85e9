package dev.lockstep.jdbc.value;

import dev.lockstep.protocol.BoundType;
import dev.lockstep.protocol.StatementCall;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The entries of a prepared statement's batch. All rows of a call have the same types, so a new
 * call begins where a parameter's type changes. NULL fits every type. Not thread-safe.
 */
public final class TypedBatch {
  /**
   * A plain INSERT, whose columns give all parameters their types. Loaders often mix classes, and
   * one call is faster than many.
   */
  private static final Pattern PLAIN_INSERT =
      Pattern.compile(
          "(?is)\\s*+INSERT\\s(?![^?]*?\\bSELECT\\b)[^?]*?\\bVALUES\\s*+\\([?,\\s]*+\\)[^?]*+");

  /**
   * Consecutive entries whose types agree.
   *
   * @param begin the index of the first entry
   * @param hasValue for each parameter, whether it is not NULL in some entry
   */
  private record Run(int begin, BoundType[] types, boolean[] hasValue) {
    boolean admits(Object[] row, BoundType[] given) {
      for (int i = 0; i < row.length; i++) {
        if (row[i] != null && hasValue[i] && plain(given[i]) != plain(types[i])) {
          return false;
        }
      }
      return true;
    }

    /** UNKNOWN suits all values without a type, so strings never split a batch. */
    private static BoundType plain(BoundType type) {
      return type == BoundType.UNKNOWN ? BoundType.NONE : type;
    }

    void add(Object[] row, BoundType[] given) {
      for (int i = 0; i < row.length; i++) {
        if (row[i] != null) {
          types[i] = hasValue[i] && types[i] == BoundType.UNKNOWN ? types[i] : given[i];
          hasValue[i] = true;
        }
      }
    }
  }

  private final List<Object[]> rows = new ArrayList<>();
  private final List<Run> runs = new ArrayList<>();

  /** Adds an entry. Takes ownership of both arrays. */
  public void add(Object[] row, BoundType[] types) {
    if (runs.isEmpty() || !runs.get(runs.size() - 1).admits(row, types)) {
      runs.add(new Run(rows.size(), types, new boolean[row.length]));
    }
    runs.get(runs.size() - 1).add(row, types);
    rows.add(row);
  }

  public List<Object[]> rows() {
    return rows;
  }

  /** Returns the calls for the entries, whose rows are given as they are sent. */
  public List<StatementCall> calls(String sql, List<Object[]> sent) {
    if (runs.size() > 1 && PLAIN_INSERT.matcher(sql).matches()) {
      return List.of(new StatementCall(sql, sent));
    }
    List<StatementCall> calls = new ArrayList<>(runs.size());
    for (int i = 0; i < runs.size(); i++) {
      int end = i + 1 < runs.size() ? runs.get(i + 1).begin() : sent.size();
      Run run = runs.get(i);
      calls.add(new StatementCall(sql, sent.subList(run.begin(), end), Arrays.asList(run.types())));
    }
    return calls;
  }
}
