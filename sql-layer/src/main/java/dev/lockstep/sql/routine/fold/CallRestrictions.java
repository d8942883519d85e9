package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.routine.fold.CallSites.Invocation;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;

/** Refuses the calls that are wrong, or that folding would give another meaning. */
final class CallRestrictions {

  private CallRestrictions() {}

  /** Keeps a client's statement from naming the variables of the bodies that are folded into it. */
  static void checkNames(ParsedStatement statement) throws StatementException {
    if (!(statement.tree() instanceof Definition)
        && SqlNames.lower(statement.sql()).contains(Bindings.PREFIX)
        && Fragment.of(statement.sql()).names().stream()
            .anyMatch(name -> name.matches(Bindings.PREFIX + "[0-9].*"))) {
      throw Refusal.unsupported("names such as " + Bindings.PREFIX + "1 are reserved");
    }
  }

  static void checkPlace(Invocation call, Routine routine) throws StatementException {
    if (routine.kind() == Routine.Kind.PROCEDURE) {
      throw Refusal.of(SqlState.WRONG_OBJECT_TYPE, routine.name() + " is a procedure; use CALL");
    } else if (routine.isTriggerFunction()) {
      throw Refusal.unsupported("function " + routine.name() + " can only be called as a trigger");

    } else if (call.source() != null
        && ((QueryTree.Named) call.source().source()).withOrdinality()) {
      throw Refusal.unsupported(
          "WITH ORDINALITY cannot follow function " + routine.name() + "; use row_number()");
    }
    checkStatement(call);
  }

  static void checkStatement(Invocation call) throws StatementException {
    StatementTree statement = call.statement();
    if (statement instanceof Definition
        && !(statement instanceof Definition.CreateView
            || statement instanceof Definition.CreateTableAs
            || statement instanceof Definition.CreateTrigger)) {
      throw Refusal.unsupported(
          "function %s cannot be used in a domain; write out its expression"
              .formatted(call.name()));
    }
  }

  /**
   * Refuses a function that reads what its statement writes. In PostgreSQL, a volatile one sees the
   * rows changed so far. A folded one sees none of them, except in RETURNING and ON CONFLICT.
   */
  static void checkVisibility(Invocation call, Routine routine, ReadSet reads, Catalog catalog)
      throws StatementException, SQLException {
    StatementTree write = call.statement();
    StatementTree.Target target = ChangedRows.target(write);
    if (target == null || !reads.reads(target.table())) {
      return;
    }
    CatalogTable table = catalog.table(target.table());
    if (write instanceof StatementTree.Update update
        && catalog.routines().triggersOf(table.name()).isEmpty()
        && !reads.reads(table, ChangedRows.columns(update.assignments()))) {
      return;
    }
    boolean expectsOldRows =
        routine.volatility() != Routine.Volatility.VOLATILE || ChangedRows.atMostOne(write, table);
    if (!expectsOldRows || !runsBeforeChanges(call)) {
      throw Refusal.unsupported(
          ("function %s reads %s, which this statement changes; declare it STABLE, and call it"
                  + " outside RETURNING and ON CONFLICT")
              .formatted(routine.name(), table.name()));
    }
  }

  private static boolean runsBeforeChanges(Invocation call) {
    if (call.statement() instanceof StatementTree.Insert insert) {
      return call.span().end() <= insert.source().end();
    }
    return call.statement() instanceof StatementTree.SearchedChange change
        && (change.returning().isEmpty()
            || call.span().end() <= change.returning().get(0).span().start());
  }
}
