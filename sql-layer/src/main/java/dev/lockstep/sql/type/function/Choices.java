package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.ParameterType.ANY;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.lower.value.Calculation;
import dev.lockstep.sql.lower.value.DecimalTexts;
import dev.lockstep.sql.lower.value.IntervalValues;
import dev.lockstep.sql.lower.value.LongDecimals;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.CommonTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeErrors;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** Types and lowers CASE, and the functions whose result is one of their arguments. */
final class Choices {
  /**
   * Tells from the number of operands which of them are results. The first has the preferred type.
   */
  interface Results {
    List<Integer> among(int count);
  }

  /** Writes a choice with the given operands. */
  interface Writer {
    Operand of(List<Operand> operands) throws StatementException;
  }

  static final Overload SEARCHED_CASE =
      among(Overload.of("SEARCHED_CASE", ANY).variadic(), Choices::searchedResults);

  static final Overload SIMPLE_CASE =
      Overload.of("SIMPLE_CASE", ANY)
          .variadic()
          .returns(Choices::typeOfSimpleCase)
          .loweredBy(Choices::simpleCase);

  private Choices() {}

  static Overload among(Overload overload, Results results) {
    return overload
        .returns(call -> CommonTypes.of(pick(call.arguments(), results.among(call.size()))))
        .loweredBy(call -> choose(call, call.arguments(), results, call::keep));
  }

  static List<Integer> all(int count) {
    return IntStream.range(0, count).boxed().toList();
  }

  /** Returns the results among {@code condition, result, …, otherwise}. */
  static List<Integer> branches(int count) {
    return IntStream.range(0, count).filter(i -> i % 2 == 1 || i == count - 1).boxed().toList();
  }

  /** PostgreSQL prefers the type of ELSE. */
  private static List<Integer> searchedResults(int count) {
    List<Integer> results = new ArrayList<>(branches(count));
    Collections.rotate(results, count % 2);
    return results;
  }

  private static List<Integer> simpleResults(int count) {
    return searchedResults(count - 1).stream().map(i -> i + 1).toList();
  }

  /** Returns the subject of a simple CASE, and the values after WHEN. */
  private static List<Integer> compared(int count) {
    return IntStream.range(0, count - 1).filter(i -> i == 0 || i % 2 == 1).boxed().toList();
  }

  private static SqlType typeOfSimpleCase(Application call) throws StatementException {
    List<Bound> operands = withoutLists(call.operands());
    CommonTypes.checkComparison("=", pick(operands, compared(operands.size())));
    return CommonTypes.of(pick(call.arguments(), simpleResults(call.size())));
  }

  private static Operand simpleCase(Call call) throws StatementException {
    List<Bound> nodes = withoutLists(call.node().operands());
    boolean hasLists = nodes.size() > call.size();
    List<Operand> operands = new ArrayList<>();
    for (int i = 0; i < nodes.size(); i++) {
      operands.add(
          hasLists
              ? call.conversions().withoutOverflow(call.lower(nodes.get(i)))
              : call.argument(i));
    }
    List<Integer> places = compared(operands.size());
    return choose(
        call,
        replace(
            operands, places, call.context().comparisons().compare("=", pick(operands, places))),
        Choices::simpleResults,
        hasLists ? values -> call.result(simpleCaseOf(values)) : call::keep);
  }

  /** Gives each value of {@code WHEN 1, 2 THEN} a branch of its own. */
  private static List<Bound> withoutLists(List<Bound> operands) {
    List<Bound> flat = new ArrayList<>(operands.subList(0, 1));
    for (int i = 1; i < operands.size() - 1; i += 2) {
      Bound when = operands.get(i);
      for (Bound value : when.form() == Form.QUANTIFIED ? when.operands() : List.of(when)) {
        flat.add(value);
        flat.add(operands.get(i + 1));
      }
    }
    if (operands.size() % 2 == 0) {
      flat.add(operands.get(operands.size() - 1));
    }
    return flat;
  }

  private static String simpleCaseOf(List<Operand> operands) {
    StringBuilder sql = new StringBuilder("CASE ").append(operands.get(0).sql());
    for (int i = 1; i < operands.size(); i++) {
      sql.append(i % 2 == 0 ? " THEN " : i == operands.size() - 1 ? " ELSE " : " WHEN ");
      sql.append(operands.get(i).sql());
    }
    return sql.append(" END").toString();
  }

  /** If a result is a quotient, an enclosing operation receives all its digits instead of 15. */
  private static Operand choose(Call call, List<Operand> operands, Results results, Writer writer)
      throws StatementException {
    List<Integer> places = results.among(operands.size());
    List<Operand> values = call.context().comparisons().unify(pick(operands, places));
    List<Operand> converted = replace(operands, places, values);
    List<Operand> released =
        call.type().is(Kind.CUSTOM) ? IntervalValues.allReleased(values) : null;
    if (released != null) {
      return IntervalValues.with(
          writer.of(converted),
          writer.of(replace(operands, places, released)).withType(CommonTypes.widest(released)));
    } else if (!call.type().is(Kind.DECIMAL)
        || values.stream().noneMatch(value -> value.isQuotient() && !value.isLong())) {
      return withTexts(call, handOn(call, converted, places, writer), converted, places, writer);
    }
    Operand exact =
        writer.of(replace(operands, places, values.stream().map(Operand::withAllDigits).toList()));
    // Dividing by one marks the calculation as a quotient.
    return handOn(call, converted, places, writer)
        .with(Calculation.of(exact).apply("/", Calculation.constant(1L)));
  }

  /** Lets a choice among decimals of different scales become a text. */
  private static Operand withTexts(
      Call call, Operand choice, List<Operand> operands, List<Integer> places, Writer writer) {
    SqlType type = call.node().type();
    if (!type.is(Kind.DECIMAL) || (type.scale() >= 0 && !type.hasMixedScale())) {
      return choice;
    }
    DecimalTexts.Alternatives texts =
        () -> {
          List<Operand> values = new ArrayList<>();
          for (Operand value : pick(operands, places)) {
            values.add(call.conversions().toText(value));
          }
          return writer.of(replace(operands, places, values)).withType(SqlType.TEXT).marked();
        };
    return choice.with(texts);
  }

  /**
   * Writes a choice, through which an enclosing operation receives all digits of a long decimal.
   */
  static Operand handOn(Call call, List<Operand> operands, List<Integer> places, Writer writer)
      throws StatementException {
    Operand result = writer.of(operands);
    LongDecimals decimals = call.context().longDecimals();
    List<Operand> values = pick(operands, places);
    SqlType type = call.node().type();
    if (!type.isWide() || values.stream().noneMatch(Operand::isLong)) {
      return result;
    }
    List<Operand> digits = values.stream().map(Operand::exact).toList();
    Calculation exact =
        Calculation.ofWide(writer.of(replace(operands, places, digits)).sql(), type, false);
    List<Operand> results = values.stream().map(value -> decimals.asResult(value, type)).toList();
    result =
        LongDecimals.withWide(
            result.withType(type), writer.of(replace(operands, places, results)).sql());
    List<Operand> units = new ArrayList<>();
    boolean repeatable = result.isRepeatable();
    for (Operand value : values) {
      Calculation branch = Calculation.of(value);
      if (type.scale() < 0 || (branch.units() == null && !value.is(Kind.NULL))) {
        return result.with(exact);
      }
      units.add(
          value.is(Kind.NULL) ? value : value.with(branch.unitsAt(type.scale()), SqlType.BIGINT));
      repeatable &= branch.repeatable();
    }
    String chosen = "(" + writer.of(replace(operands, places, units)).sql() + ")";
    return result.with(
        new Calculation(type, exact.formula(), exact.arguments(), chosen, true, repeatable));
  }

  /** Returns the type of a choice that compares its arguments with each other. */
  static SqlType orderedType(Application call) throws StatementException {
    SqlType type = CommonTypes.of(call.arguments());
    if (type.is(Kind.PERIOD)) {
      TypeErrors.refuseInterval(type);
    }
    return type;
  }

  /** Converts the arguments to their {@link #orderedType}. */
  static List<Operand> ordered(Call call) throws StatementException {
    call.context().parameters().requireOneDateType(call.arguments());
    return call.context().comparisons().unify(call.arguments());
  }

  private static <T> List<T> pick(List<T> all, List<Integer> places) {
    return places.stream().map(all::get).toList();
  }

  private static List<Operand> replace(
      List<Operand> all, List<Integer> places, List<Operand> values) {
    List<Operand> replaced = new ArrayList<>(all);
    for (int i = 0; i < places.size(); i++) {
      replaced.set(places.get(i), values.get(i));
    }
    return replaced;
  }
}
