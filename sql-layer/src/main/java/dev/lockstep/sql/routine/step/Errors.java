package dev.lockstep.sql.routine.step;

import dev.lockstep.sql.routine.block.Handlers;
import dev.lockstep.sql.routine.procedure.ProgramCompiler;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlError;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.RaisedStates;
import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.Words;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.regex.Pattern;

/** Knows where the errors of a request come from, and which handlers may catch them. */
final class Errors {
  private static final Pattern DETAILS = Pattern.compile("\n  (Detail|Hint|Where|Position): ");

  /** As in PostgreSQL, plus the limit on nested calls, which is far lower than there. */
  private static final Set<String> NOT_AMONG_OTHERS = Set.of("P0004", "57014", "54001");

  private final Set<StatementException> raised = Collections.newSetFromMap(new WeakHashMap<>());
  private final Map<StatementException, String> stacks = new WeakHashMap<>();

  /** How many enclosing blocks have WHEN OTHERS. */
  int othersHandlers;

  /** Returns the error of a RAISE or an ASSERT. */
  StatementException raise(String sqlState, String message) {
    StatementException error = Refusal.of(sqlState, message);
    raised.add(error);
    return error;
  }

  /** Keeps WHEN OTHERS from hiding that Lockstep lacks a function or a column of the catalog. */
  StatementException ofStatement(String sql, StatementException e) {
    return othersHandlers > 0
            && Handlers.mayBeMissing(sql, e.error())
            && !Words.of(sql).isOneOf(0, "DROP", "ALTER", "COMMENT", "GRANT", "REVOKE")
        ? Refusal.unsupported(e.error().message())
        : e;
  }

  Optional<PlStatement.Handler> handlerOf(StatementException e, PlStatement.Block block) {
    String state = stateOf(e);
    if (raised.contains(e) ? state.equals(Refusal.UNSUPPORTED) : Handlers.isUncaught(e.error())) {
      return Optional.empty();
    }
    return block.handlers().stream()
        .filter(handler -> handler.sqlStates().stream().anyMatch(code -> catches(code, state)))
        .findFirst();
  }

  private static boolean catches(String code, String state) {
    return code.equals(PlStatement.Handler.OTHERS)
        ? !NOT_AMONG_OTHERS.contains(state)
        : Handlers.matches(code, state);
  }

  static String stateOf(StatementException e) {
    return Handlers.stateOf(e.error());
  }

  /** Returns the message without the lines that follow it. */
  static String messageOf(StatementException e) {
    return DETAILS.split(e.error().message(), 2)[0];
  }

  /** Notes that an error leaves a routine. */
  void leave(StatementException e, Routine routine, int line) {
    String place = ProgramCompiler.nameOf(routine) + (line == 0 ? "" : " line " + line);
    stacks.merge(e, place, (inner, outer) -> inner + ", " + outer);
  }

  /** Returns what the client gets, in the layout of PostgreSQL's driver. */
  StatementException forClient(StatementException e) {
    SqlError error = e.error();
    String told = raised.contains(e) ? RaisedStates.forClient(error.sqlState()) : error.sqlState();
    String raisedAs = told.equals(error.sqlState()) ? "" : "\n  Raised as: " + error.sqlState();
    String where = stacks.containsKey(e) ? "\n  Where: " + stacks.get(e) : "";
    return new StatementException(told, error.vendorCode(), error.message() + raisedAs + where);
  }
}
