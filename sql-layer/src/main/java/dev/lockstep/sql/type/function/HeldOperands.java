package dev.lockstep.sql.type.function;

import static dev.lockstep.sql.type.function.Overload.takes;
import static dev.lockstep.sql.type.function.ParameterType.EVERYTHING;
import static dev.lockstep.sql.type.function.SqlFunction.internal;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.HeldValues;
import dev.lockstep.sql.syntax.Template;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Lets a template use a volatile operand several times. The operand is evaluated once, before the
 * template, which then reads it from the {@link HeldValues}. A subquery could not give it a name,
 * because SQLite evaluates an uncorrelated subquery only once for all rows.
 */
public final class HeldOperands {
  private static final String HOLDING = "lockstep_holding";

  static final SqlFunction HOLD =
      internal(HeldValues.HOLD + "(name, row, value)")
          .with(SqlFunction.Volatility.SIDE_EFFECT)
          .with(takes(EVERYTHING, EVERYTHING, EVERYTHING).returns(SqlType.BOOLEAN));

  /** The sample only gives the value its type. */
  static final SqlFunction HELD =
      internal(HeldValues.HELD + "(name, row[, sample])")
          .notIndexable()
          .with(
              takes(EVERYTHING, EVERYTHING, EVERYTHING)
                  .optional(1)
                  .returns(call -> call.size() > 2 ? typeOf(call, 2) : SqlType.DYNAMIC)
                  .loweredBy(HeldOperands::held));

  static final SqlFunction AROUND =
      internal(HOLDING + "(name, value, body)")
          .notIndexable()
          .with(
              takes(EVERYTHING, EVERYTHING, EVERYTHING)
                  .returns(call -> typeOf(call, 2))
                  .loweredBy(HeldOperands::holding));

  private HeldOperands() {}

  /** Returns a definition in the standard mode's SQL that evaluates no volatile operand twice. */
  public static String inDefinition(String template, Application call) {
    String result = template;
    for (int index : repeatedIn(template, call)) {
      String name = nameOf(call, index);
      String held = "%s(%s, 0, ?%s)".formatted(HeldValues.HELD, name, index + 1);
      result = "%s(%s, ?%s, %s)".formatted(HOLDING, name, index + 1, with(result, index, held));
    }
    return result;
  }

  /** Like {@link #inDefinition}, for a template that has SQLite's meaning. */
  static String inLowered(String template, Application call) {
    String result = template;
    for (int index : repeatedIn(template, call)) {
      String name = nameOf(call, index);
      String held = "%s(%s, 0)".formatted(HeldValues.HELD, name);
      result = holding(name, "?" + (index + 1), with(result, index, held));
    }
    return result;
  }

  /** Whether {@link #inDefinition} has changed a template. */
  public static boolean holds(Template template) {
    return template.body().isCallOf(HOLDING);
  }

  /** Whether a subquery or an aggregate would read a held operand at another time. */
  public static boolean readsLater(Bound body) {
    List<Bound> later = new ArrayList<>();
    body.forEach(part -> {
      if (part.isSubquery() || part.meaning().isAggregate()) {
        part.forEach(later::add);
      }
    });
    return later.stream().anyMatch(part -> part.isCallOf(HeldValues.HELD));
  }

  /** Returns the indexes of the volatile operands that the template repeats, and may hold. */
  private static List<Integer> repeatedIn(String template, Application call) {
    List<Integer> repeated = new ArrayList<>();
    for (int i = 0; i < call.size(); i++) {
      String parameter = "?" + (i + 1);
      if (template.indexOf(parameter) < template.lastIndexOf(parameter)
          && call.facts(i).isVolatile()
          && placeholder(i).matcher(template).results().count() > 1) {
        repeated.add(i);
      }
    }
    return repeated.isEmpty() || !template.contains("SELECT") ? repeated : List.of();
  }

  private static Pattern placeholder(int index) {
    return Pattern.compile("\\?" + (index + 1) + "(?!\\d)");
  }

  private static String with(String template, int index, String value) {
    return placeholder(index).matcher(template).replaceAll(value);
  }

  /** Returns a name that no call within the operands has, because each of those is smaller. */
  private static String nameOf(Application call, int index) {
    long size = call.operands().stream().mapToLong(Bound::size).sum();
    Bound operand = call.operand(index);
    int text = operand.syntax().span().in(operand.source()).hashCode();
    return Words.string(size + "." + index + "." + Integer.toHexString(text));
  }

  private static SqlType typeOf(Application call, int index) {
    return call.type(index).withoutOverflow();
  }

  private static Operand held(Call call) throws StatementException {
    String name = call.lower(call.node().operand(0)).sql();
    String row = call.lower(call.node().operand(1)).sql();
    return call.context()
        .longDecimals()
        .ofStored(call.result("%s(%s, %s)".formatted(HeldValues.HELD, name, row)));
  }

  private static Operand holding(Call call) throws StatementException {
    return call.context()
        .longDecimals()
        .ofStored(call.marked(holding(call.sql(0), stored(call, 1), stored(call, 2))));
  }

  private static String holding(String name, String value, String body) {
    return "CASE WHEN %s(%s, 0, %s) THEN %s END".formatted(HeldValues.HOLD, name, value, body);
  }

  private static String stored(Call call, int index) throws StatementException {
    Operand value = call.argument(index);
    return call.context().longDecimals().asResult(value, value.type()).sql();
  }
}
