package dev.lockstep.sql.routine.block;

import dev.lockstep.sql.routine.block.Script.Rows;
import dev.lockstep.sql.routine.block.Script.Value;
import dev.lockstep.sql.routine.variable.VariableType;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.routine.PlStatement.Target;
import java.sql.SQLException;
import java.util.Iterator;
import java.util.List;

/** The head of a loop that is unrolled. */
interface Iteration {

  /** Assigns the loop's variables for the next round, or returns false at the end. */
  boolean next() throws StatementException, SQLException;

  /**
   * Begins a loop, or returns null to leave it to a program. A loop over the catalog or an array is
   * unrolled even without DDL, because it may build a text for EXECUTE.
   */
  static Iteration of(PlStatement.Loop loop, Evaluator evaluator)
      throws StatementException, SQLException {
    boolean mayDefer = StatementParts.isSelfContained(loop);
    Iteration iteration = null;
    if (loop instanceof PlStatement.ForQuery query) {
      iteration = overRows(query.query(), query.targets(), evaluator);
    } else if (loop instanceof PlStatement.ForEach each) {
      iteration =
          overRows("SELECT unnest(" + each.array() + ")", List.of(each.target()), evaluator);
    } else if (loop instanceof PlStatement.ForRange range && !mayDefer) {
      iteration = overRange(range, evaluator);
    } else if (loop instanceof PlStatement.While repeated && !mayDefer) {
      iteration = () -> evaluator.holds(repeated.condition());
    }
    if (iteration == null && !mayDefer) {
      throw Evaluator.dependsOnRows();
    }
    return iteration;
  }

  private static Iteration overRange(PlStatement.ForRange range, Evaluator evaluator)
      throws StatementException, SQLException {
    long step = range.step() == null ? 1 : bound(range.step(), evaluator);
    if (step <= 0) {
      throw Refusal.of("22023", "BY value of FOR loop must be greater than zero");
    }
    String series =
        "SELECT * FROM generate_series(%s, %s, %s)"
            .formatted(
                bound(range.from(), evaluator),
                bound(range.to(), evaluator),
                range.isReverse() ? -step : step);
    evaluator.variables().declare(range.variable(), VariableType.INTEGER, "NULL");
    return overRows(series, List.of(new Target(List.of(range.variable()), null)), evaluator);
  }

  private static long bound(String expression, Evaluator evaluator)
      throws StatementException, SQLException {
    if (evaluator.required(expression, VariableType.INTEGER) instanceof Number number) {
      return number.longValue();
    }
    throw Refusal.of("22004", "a bound of a FOR loop cannot be null");
  }

  private static Iteration overRows(String query, List<Target> targets, Evaluator evaluator)
      throws StatementException, SQLException {
    Rows rows = evaluator.canAssign(targets) ? evaluator.rows(query) : null;
    if (rows == null) {
      return null;
    }
    Iterator<List<Value>> rest = rows.values().iterator();
    return () -> {
      boolean hasRow = rest.hasNext();
      if (hasRow || rows.values().isEmpty()) {
        evaluator.assign(targets, rows.labels(), hasRow ? rest.next() : List.of());
      }
      return hasRow;
    };
  }
}
