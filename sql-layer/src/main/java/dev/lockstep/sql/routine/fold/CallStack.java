package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.type.SqlType;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The functions that are being folded into one another, outermost first.
 *
 * @param reads collects what all of them read
 */
record CallStack(FunctionFolding folding, List<Routine> routines, ReadSet reads) {

  private static final int DEPTH_MAX = 32;

  static CallStack empty(FunctionFolding folding) {
    return new CallStack(folding, List.of(), new ReadSet(folding.catalog()));
  }

  CallStack push(Routine routine) throws StatementException {
    if (routines.stream().anyMatch(each -> each.sql().equals(routine.sql()))) {
      throw Refusal.unsupported(
          "the recursive function %s cannot be part of a statement; call it alone"
              .formatted(routine.name()));
    } else if (routines.size() >= DEPTH_MAX) {
      throw Refusal.tooDeep();
    }
    return new CallStack(
        folding, Stream.concat(routines.stream(), Stream.of(routine)).toList(), reads);
  }

  Routine routine() {
    return routines.get(routines.size() - 1);
  }

  Catalog catalog() {
    return folding.catalog();
  }

  /** Folds the calls in a query of the innermost body, whose variables have been replaced. */
  String fold(String query, Map<String, SqlType> variables)
      throws StatementException, SQLException {
    ParsedStatement statement = ParsedStatement.of(query, Dialect.EXTENDED);
    reads.add(statement);
    new TreeWalker<StatementException>() {
      @Override
      public void expression(Expression node) throws StatementException {
        // Such an aggregate would belong to the outer query, where the variable comes from.
        if (OuterReferences.isAggregate(node)
            && node.contains(OuterReferences::isBinding)
            && OuterReferences.columns(node).isEmpty()) {
          throw Refusal.unsupported(node.name() + "() needs a column here, and not only variables");
        }
        super.expression(node);
      }
    }.statement(statement.tree());
    return folding.fold(statement, this, variables);
  }

  /** Like {@link #fold}, for an expression. */
  String foldValue(String expression, Map<String, SqlType> variables)
      throws StatementException, SQLException {
    return fold("SELECT (" + expression + ")", variables).substring("SELECT ".length());
  }
}
