package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.catalog.SequenceNames;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.runtime.stored.CounterUpdate;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;

/**
 * Translates the ways in which standard SQL, PostgreSQL, Oracle and DB2 take a sequence's value.
 */
public final class NextValues {
  private NextValues() {}

  /**
   * Translates a statement that only fetches a sequence's next value into an UPDATE: {@code SELECT
   * NEXT VALUE FOR s}, {@code VALUES NEXT VALUE FOR s}, {@code CALL NEXT VALUE FOR s}, {@code
   * SELECT nextval('s')}, {@code SELECT s.nextval FROM dual}.
   *
   * @return null for any other statement
   * @throws StatementException if there is no such sequence
   */
  public static String asUpdate(String sql, StatementTree tree, Catalog catalog)
      throws StatementException, SQLException {
    QueryTree.Output output =
        tree instanceof StatementTree.Read read && read.waiting() == null
            ? onlyOutput(read.query())
            : null;
    if (output == null) {
      return null;
    }
    Expression value = output.expression();
    // In any other statement, Oracle's s.nextval is a column.
    String sequence =
        value.form() == Form.COLUMN && SqlNames.same("nextval", value.name())
            ? value.qualifier()
            : catalog.convertsValues() ? SequenceNames.takenBy(value, catalog) : sequenceOf(value);
    if (sequence == null) {
      return null;
    }
    String label = output.alias() == null ? value.span().in(sql) : output.alias();
    Sequence counter = catalog.convertsValues() ? SequenceNames.counter(sequence, catalog) : null;
    if (counter != null) {
      return CounterUpdate.ofQuery(counter.table(), label);
    }
    try {
      SequenceNames.check(sequence, catalog);
    } catch (InvalidStatementException e) {
      throw Refusal.of(e.sqlState(), e.getMessage());
    }
    return SequenceUpdate.ofQuery(sequence, label);
  }

  /** Returns the value of a query that has nothing else but perhaps a dummy table, or null. */
  private static QueryTree.Output onlyOutput(QueryTree query) {
    QueryTree.Select select = query.selects().get(0);
    boolean hasNothingElse =
        select.outputs().size() == 1
            && query.span().equals(select.span())
            && select.from().size() <= 1
            && select.from().stream().allMatch(NextValues::isDummyTable)
            && select.clauses().isEmpty();
    return hasNothingElse ? select.outputs().get(0) : null;
  }

  private static boolean isDummyTable(QueryTree.Join join) {
    return join.source() instanceof QueryTree.Named table
        && (join.alias() == null || join.alias().equals(table.name()))
        && (table.schema() == null
            ? SqlNames.same("dual", table.name())
            : SqlNames.same("sysibm", table.schema()));
  }

  /** Returns the statement with {@code nextval('s')} for every expression that takes a value. */
  public static String withCalls(String sql, StatementTree tree) {
    return new DefaultsWalker(sql) {
      @Override
      public void expression(Expression node) {
        String sequence = sequenceOf(node);
        if (sequence == null) {
          super.expression(node);
          return;
        }
        String call = "nextval(" + Words.string(sequence) + ")";
        if (beginsDefault(node)) {
          edited.replace(node.span(), "(" + call + ")");
        } else if (node.form() != Form.CALL || node.operand(0).form() != Form.STRING) {
          edited.replace(node.span(), call);
        }
      }
    }.edit(tree);
  }

  /** Returns the sequence whose next value the node takes, or null. */
  private static String sequenceOf(Expression node) {
    if (node.form() == Form.NEXT_VALUE) {
      return node.name();
    } else if (!node.isCallOf(NextValueFunction.NAME)
        || node.operands().size() != 1
        || !node.clauses().isEmpty()) {
      return null;
    }
    // PostgreSQL writes nextval('s'::regclass).
    Expression argument = node.operand(0);
    Expression name = argument.form() == Form.POSTFIX_CAST ? argument.operand(0) : argument;
    return name.form() == Form.STRING ? NextValueFunction.sequence(name.name()) : null;
  }
}
