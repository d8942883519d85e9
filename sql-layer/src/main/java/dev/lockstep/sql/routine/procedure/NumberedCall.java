package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.routine.variable.RoutineCall;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.Words;

/**
 * A client's text in which parameter n reads register n - 1, and calls have no named arguments.
 *
 * @param parameters how many values the client binds
 */
record NumberedCall(String sql, int parameters) {
  /** SQLite's limit, which other statements have too. */
  private static final int PARAMETERS_MAX = 32_766;

  static NumberedCall of(String written, Catalog catalog) throws StatementException {
    EditedText text = new EditedText(written);
    int parameters =
        RoutineCall.numberParameters(new Words(written, ClientTokens.of(written)), text, "");
    String sql = RoutineCall.withPositionalArguments(text.current(), catalog.routines());
    if (parameters > PARAMETERS_MAX
        || ClientTokens.of(sql).stream().anyMatch(token -> sql.startsWith("?0", token.start()))) {
      throw Refusal.of(Refusal.SYNTAX, "parameters must be numbered from 1 to " + PARAMETERS_MAX);
    }
    return new NumberedCall(sql, parameters);
  }
}
