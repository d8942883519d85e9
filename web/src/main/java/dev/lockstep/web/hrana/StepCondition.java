package dev.lockstep.web.hrana;

import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.JsonObject;
import java.util.ArrayList;
import java.util.List;

/** The condition under which a step (one statement) of a batch is executed. */
@FunctionalInterface
interface StepCondition {
  StepCondition ALWAYS = (outcomes, autocommit) -> true;

  /** The outcome of one statement of a batch. */
  enum Outcome {
    OK,
    ERROR,
    SKIPPED
  }

  /**
   * Evaluates the condition.
   *
   * @param outcomes the outcomes of the batch's earlier statements
   */
  boolean holds(List<Outcome> outcomes, boolean autocommit);

  /**
   * Parses the condition of one statement of a batch.
   *
   * @param index the statement's index in the batch; the condition may refer only to earlier
   *     statements
   */
  static StepCondition parse(JsonObject json, int index) throws HttpException {
    return switch (json.string("type")) {
      case "ok" -> endedWith(Outcome.OK, json.integer("step"), index);
      case "error" -> endedWith(Outcome.ERROR, json.integer("step"), index);
      case "is_autocommit" -> (outcomes, autocommit) -> autocommit;
      case "not" -> {
        StepCondition operand = parse(json.object("cond"), index);
        yield (outcomes, autocommit) -> !operand.holds(outcomes, autocommit);
      }
      case "and" -> {
        List<StepCondition> operands = parseOperands(json, index);
        yield (outcomes, autocommit) ->
            operands.stream().allMatch(each -> each.holds(outcomes, autocommit));
      }
      case "or" -> {
        List<StepCondition> operands = parseOperands(json, index);
        yield (outcomes, autocommit) ->
            operands.stream().anyMatch(each -> each.holds(outcomes, autocommit));
      }
      default ->
          throw HttpException.badRequest(
              "the type of a condition must be ok, error, not, and, or, or is_autocommit");
    };
  }

  private static StepCondition endedWith(Outcome wanted, long step, int index)
      throws HttpException {
    if (step < 0 || step >= index) {
      throw HttpException.badRequest(
          "the condition of step " + index + " must name an earlier step, not " + step);
    }
    return (outcomes, autocommit) -> outcomes.get((int) step) == wanted;
  }

  private static List<StepCondition> parseOperands(JsonObject json, int index)
      throws HttpException {
    List<StepCondition> operands = new ArrayList<>();
    for (JsonObject operand : json.objects("conds")) {
      operands.add(parse(operand, index));
    }
    return operands;
  }
}
