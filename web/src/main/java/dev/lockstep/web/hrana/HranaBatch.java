package dev.lockstep.web.hrana;

import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Statements that run in order, each if its condition holds. A batch is no transaction by itself.
 */
record HranaBatch(List<Step> steps) {
  static final int STEPS_MAX = 10_000;

  record Step(StepCondition condition, HranaStatement statement) {}

  /** Executes a step and keeps its result or error. */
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

  /** The text of each step. An unknown sql_id has an empty text here, and fails when it runs. */
  List<StatementText> texts(HranaStream stream) {
    Map<String, StatementText> scanned = new HashMap<>();
    return steps.stream()
        .map(
            step ->
                scanned.computeIfAbsent(
                    step.statement().sql().find(stream).orElse(""), StatementText::of))
        .toList();
  }

  /**
   * Whether texts are BEGIN, other statements, COMMIT and perhaps ROLLBACK. Migrations also switch
   * foreign keys around that. Such a batch leaves nothing behind when it is rolled back.
   */
  static boolean isOneTransaction(List<StatementText> texts) {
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
            .noneMatch(text -> text.controlsTransaction() || text.mayLeaveState());
  }
}
