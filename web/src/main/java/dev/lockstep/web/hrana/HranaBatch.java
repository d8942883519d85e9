package dev.lockstep.web.hrana;

import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A list of statements, called steps, that run in order, each only if its condition holds. A batch
 * is not implicitly a transaction.
 */
record HranaBatch(List<Step> steps) {
  static final int STEPS_MAX = 10_000;

  record Step(StepCondition condition, HranaStatement statement) {}

  /** Executes one statement of a batch and records its result or error. */
  interface StepAction {
    StepCondition.Outcome run(int index, HranaStatement statement) throws IOException;
  }

  static HranaBatch parse(JsonObject json) throws HttpException {
    List<JsonObject> given = json.objects("steps");
    if (given.size() > STEPS_MAX) {
      throw HttpException.tooLarge("a batch has at most " + STEPS_MAX + " steps");
    }
    List<Step> steps = new ArrayList<>();
    for (JsonObject step : given) {
      StepCondition condition =
          step.has("condition")
              ? StepCondition.parse(step.object("condition"), steps.size())
              : StepCondition.ALWAYS;
      steps.add(new Step(condition, HranaStatement.parse(step.object("stmt"))));
    }
    return new HranaBatch(steps);
  }

  void run(HranaStream stream, StepAction action) throws IOException {
    List<StepCondition.Outcome> outcomes = new ArrayList<>();
    for (Step step : steps) {
      outcomes.add(
          step.condition().holds(outcomes, stream.isAutocommit())
              ? action.run(outcomes.size(), step.statement())
              : StepCondition.Outcome.SKIPPED);
    }
  }

  /**
   * Returns the analyzed SQL of each statement in the batch. An unknown sql_id yields empty SQL
   * here, and fails later when executed.
   */
  List<StatementText> texts(HranaStream stream) {
    Map<String, StatementText> scanned = new HashMap<>();
    return steps.stream()
        .map(step ->
            scanned.computeIfAbsent(
                step.statement().sql().find(stream).orElse(""), StatementText::of))
        .toList();
  }

  /**
   * Whether the statements form exactly one transaction: BEGIN, other statements, COMMIT, and
   * optionally ROLLBACK. The {@code PRAGMA foreign_keys} statements that migration tools add are
   * ignored. Rolling back such a batch undoes all its effects.
   */
  static boolean isOneTransaction(List<StatementText> texts, boolean isStandardMode) {
    List<StatementText> rest =
        texts.stream().filter(text -> !text.has(StatementText.Trait.FOREIGN_KEYS)).toList();
    int last = rest.size() - 1;
    if (last > 0 && rest.get(last).verb() == StatementText.Verb.ROLLBACK) {
      last--;
    }
    return last > 0
        && rest.get(0).verb() == StatementText.Verb.BEGIN
        && rest.get(last).verb() == StatementText.Verb.COMMIT
        && rest.subList(1, last).stream()
            .noneMatch(text -> text.controlsTransaction() || text.mayLeaveState(isStandardMode));
  }
}
