package dev.lockstep.sql.pipeline.explain;

import dev.lockstep.sql.pipeline.statement.PlanRequest;
import dev.lockstep.sql.runtime.connection.Stepping;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A row of SQLite's EXPLAIN QUERY PLAN.
 *
 * @param depth the number of steps that contain this one
 * @param access how the step reads a table or subquery; null if it does something else
 */
public record PlanStep(int depth, String detail, @Nullable Access access) {
  private static final Pattern ACCESS =
      Pattern.compile(
          "(?s)(?<verb>SCAN|SEARCH) (?!(?:\\d+[ -])?(?:CONSTANT ROWS?|ROW VALUES CLAUSE)$)"
              + "(?:main\\.)?(?<name>.*?)(?: EXISTS)?"
              + "(?: USING (?<automatic>AUTOMATIC (?:PARTIAL )?)?(?<covering>COVERING )?"
              + "(?:(?<key>(?:INTEGER )?PRIMARY KEY)|INDEX(?: (?<index>[^(].*?))?)"
              + "(?: \\((?<terms>.*)\\))?|(?<virtual> VIRTUAL TABLE INDEX .*?))?(?: LEFT-JOIN)?");

  /** How rows are found. */
  public enum Method {
    /** All rows are read. */
    SCAN,
    /** An index is built from all rows, for this execution alone. */
    TEMPORARY_INDEX,
    SEARCH,
    /** A function or a virtual table produces the rows. */
    VIRTUAL
  }

  /**
   * The reading of a table or subquery.
   *
   * @param name its alias, or else its name
   * @param index null for none, and for the primary key that orders the table
   * @param terms what the index is searched for, as in {@code shop=? AND day>?}
   */
  public record Access(
      String name,
      Method method,
      @Nullable String index,
      boolean isCovering,
      @Nullable String terms) {
    boolean readsAllRows() {
      return method == Method.SCAN || method == Method.TEMPORARY_INDEX;
    }
  }

  /** Asks SQLite for its plan of a statement with these parameters. */
  public static List<PlanStep> of(Connection connection, String sql, Object[] parameters)
      throws SQLException {
    List<PlanStep> steps = new ArrayList<>();
    Map<Object, Integer> depths = new HashMap<>();
    try (PreparedStatement plan = connection.prepareStatement(PlanRequest.PREFIX + sql)) {
      try {
        for (boolean onRow = Stepping.start(plan, parameters); onRow; onRow = Stepping.next(plan)) {
          int depth = depths.getOrDefault(Stepping.value(plan, 1), -1) + 1;
          depths.put(Stepping.value(plan, 0), depth);
          String detail = String.valueOf(Stepping.value(plan, 3));
          steps.add(new PlanStep(depth, detail, accessIn(detail)));
        }
      } finally {
        Stepping.reset(plan);
      }
    }
    return steps;
  }

  private static @Nullable Access accessIn(String detail) {
    Matcher parts = ACCESS.matcher(detail);
    if (!parts.matches()) {
      return null;
    }
    Method method = parts.group("verb").equals("SCAN") ? Method.SCAN : Method.SEARCH;
    if (parts.group("virtual") != null) {
      method = Method.VIRTUAL;
    } else if (parts.group("automatic") != null) {
      method = Method.TEMPORARY_INDEX;
    }
    return new Access(
        parts.group("name"),
        method,
        parts.group("index"),
        parts.group("covering") != null,
        parts.group("terms"));
  }

  /** Whether this step sorts all rows for ORDER BY. */
  boolean sortsAll() {
    return detail.equals("USE TEMP B-TREE FOR ORDER BY");
  }
}
