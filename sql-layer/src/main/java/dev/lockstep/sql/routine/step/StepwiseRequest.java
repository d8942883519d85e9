package dev.lockstep.sql.routine.step;

import dev.lockstep.sql.routine.block.BlockUnroller;
import dev.lockstep.sql.routine.procedure.Stepwise;
import dev.lockstep.sql.routine.variable.RoutineCall;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineParser;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.StatementSplitter;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.stream.IntStream;

/** Runs the statements of a request, one or more of which call a routine that needs steps. */
public final class StepwiseRequest {
  private final Session session;
  private final Evaluator evaluator;

  /**
   * Begins a request.
   *
   * @param endsTransaction whether the transaction ends with the request, as in autocommit mode
   */
  public StepwiseRequest(StepClient client, boolean endsTransaction) {
    this.session = new Session(client, endsTransaction);
    this.evaluator = new Evaluator(session, null);
  }

  /** Splits a client's text. A script in autocommit mode may have BEGIN and COMMIT around it. */
  public static List<String> statementsOf(String text, boolean isAutocommit)
      throws StatementException {
    List<String> all = StatementSplitter.split(ClientTokens.withStandardComments(text));
    int last = all.size() - 1;
    return isAutocommit
            && last > 0
            && Words.of(all.get(0)).are(0, "BEGIN")
            && Words.of(all.get(last)).isOneOf(0, "COMMIT", "END")
        ? all.subList(1, last)
        : all;
  }

  /**
   * Runs one of the client's statements. Its result goes to {@link StepClient#answer}, unless it
   * has none.
   *
   * @param parameters how many values the client has bound
   */
  public void run(String sql, int parameters) throws StatementException {
    try {
      String plain = ClientTokens.withStandardQuotes(sql);
      Words words = Words.of(plain);
      if (words.are(0, "DO") && needsSteps(RoutineParser.routine(plain))) {
        new Calls(evaluator).block(plain);
      } else if (isCall(words)) {
        call(words, parameters);
      } else {
        List<Integer> all = IntStream.range(0, parameters).boxed().toList();
        session.client.answer(session.step(sql, all));
      }
    } catch (StatementException e) {
      throw session.errors.forClient(e);
    }
  }

  /** Checks that the request may end. */
  public void finish() throws StatementException {
    session.requireSettingsRestored();
  }

  private boolean needsSteps(Routine block) throws StatementException {
    return session.lookUp((catalog, translator) ->
        Stepwise.isInterpreted(block, catalog.namespace())
            || (catalog.options().isLimited() && BlockUnroller.isNeededFor(block)));
  }

  private boolean isCall(Words words) throws StatementException {
    return words.isOneOf(0, "CALL", "SELECT")
        && session.lookUp(
            (catalog, translator) -> Stepwise.isInterpretedIn(words.sql(), catalog.namespace()));
  }

  private void call(Words written, int parameters) throws StatementException {
    EditedText text = new EditedText(written.sql());
    int count =
        RoutineCall.numberParameters(
            new Words(written.sql(), ClientTokens.of(written.sql())), text, "");
    if (count != parameters) {
      throw Refusal.of(
          SqlState.WRONG_PARAMETER_COUNT,
          "the statement has %s parameters, but %s values were given".formatted(count, parameters));
    }
    Scope none = new Scope(null, null);
    if (written.are(0, "CALL")) {
      Table outputs = new Calls(evaluator).procedure(text.current(), none);
      if (!outputs.columns().isEmpty()) {
        session.client.answer(evaluator.step(outputs.sql()));
      }
    } else {
      String resolved = evaluator.resolveStatement(text.current(), none);
      session.client.answer(evaluator.step(new Hoisting(evaluator).inStatement(resolved)));
    }
  }
}
