package dev.lockstep.sql.type.function;

import dev.lockstep.sql.lower.value.ArrayValues;
import dev.lockstep.sql.lower.value.CollationKeys;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.FloatForms;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.TypeErrors;
import dev.lockstep.sql.type.TypeFamily;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lowers {@code value operator ANY (array)} or ALL. A test for membership becomes IN. */
record ArrayQuantifier(Call call, ArrayCall common, String operator, boolean all) {
  private static final int VALUE = 0;
  private static final int SET = 1;
  private static final ArraySignature SIGNATURE =
      ArraySignature.comparing(ArraySignature.ELEMENT, ArraySignature.ARRAY);

  static Overload overload() {
    return Overload.takes(ArraySignature.ELEMENT, ArraySignature.ARRAY)
        .named("ANY", "ALL")
        .returns(ArrayQuantifier::type)
        .loweredBy(call ->
            new ArrayQuantifier(
                    call,
                    SIGNATURE.arguments(call),
                    Operators.symbolOf(call.node().syntax()),
                    call.name().equals("ALL"))
                .lower());
  }

  private static SqlType type(Application call) throws StatementException {
    ArrayType type = SIGNATURE.commonType(call);
    String operator = Operators.symbolOf(call.syntax());
    if (operator.endsWith("LIKE")
        && type.element().kind() != ColumnType.Kind.TEXT
        && !type.ignoresCase()) {
      throw TypeErrors.noOperator(call.argument(VALUE), operator, call.argument(SET));
    }
    return SqlType.BOOLEAN;
  }

  private Operand lower() throws StatementException {
    String elements = common.array(SET);
    if (operator.endsWith("LIKE")) {
      return call.marked(like(elements));
    } else if (TypeFamily.isOrdering(operator)) {
      ArrayValues.requireOrder(common.type());
      if (common.type().element().kind() == ColumnType.Kind.TEXT
          && CollationKeys.among(
                  List.of(call.argument(VALUE), Operand.of(elements, SqlType.TEXT)), call.site())
              .isIcu()) {
        throw unsupported(" for an array in a collation of ICU");
      }
    } else if (!operator.equals("=") && !operator.equals("<>")) {
      throw unsupported("");
    }
    boolean isMembership =
        operator.equals(all ? "<>" : "=")
            && !common.type().ignoresCase()
            && !common.type().holdsJsonb();
    String members = isMembership ? members(elements) : null;
    if (members == null) {
      String item = common.item(VALUE);
      String usual = common.typed(all ? "all" : "any", item, Coercion.literal(operator), elements);
      return call.marked(
          isMembership && !all ? Prefilter.ofElement(common, item, elements, usual) : usual);
    }
    Operand value = call.argument(VALUE);
    // A type marker would hide the condition from SQLite's planner.
    return call.result(
        "((%s) %s (%s))"
            .formatted(
                value.isLong() ? value.exact().sql() : common.value(VALUE),
                all ? "NOT IN" : "IN",
                members));
  }

  /**
   * Returns the right side of IN, or null if a function must search the array or does it faster.
   */
  private @Nullable String members(String elements) throws StatementException {
    String literal = ArrayValues.stringIn(elements);
    boolean hasBothForms = call.context().singleReals().hasBothForms(call.argument(VALUE));
    if (literal != null) {
      try {
        return memberType().elements(literal).stream()
            .flatMap(each ->
                hasBothForms && each instanceof Double real
                    ? Stream.of(FloatForms.low(real), FloatForms.high(real))
                    : Stream.of(each))
            .map(Coercion::literal)
            .collect(Collectors.joining(", "));
      } catch (InvalidValueException e) {
        throw TypeErrors.invalid(e);
      }
    } else if (call.argument(VALUE).adapts() || !fitsSubquery(SET)) {
      return null;
    }
    // The inner query keeps the columns of json_each, such as path, from hiding the user's.
    String source =
        elements.startsWith("?")
            ? "json_each(%s)"
            : "(SELECT %s AS lockstep_set), json_each(lockstep_set)";
    String from =
        " FROM "
            + source.formatted(
                "lockstep_array_members(%s, %s)"
                    .formatted(elements, Coercion.literal(memberType().element().storedName())));
    if (hasBothForms && !call.argument(SET).isVolatile()) {
      return "SELECT lockstep_real_low(value)%1$s UNION ALL SELECT lockstep_real_high(value)%1$s"
          .formatted(from);
    }
    return (common.type().holdsBytes() ? "SELECT unhex(value)" : "SELECT value") + from;
  }

  /** Returns the type that gives the elements in the form of the value: a long one as a text. */
  private ArrayType memberType() throws StatementException {
    return call.argument(VALUE).isLong()
            && common.type().element().kind() == ColumnType.Kind.DECIMAL
        ? new ArrayType(ColumnType.NUMERIC.widened())
        : common.type();
  }

  /** Ranks false, unknown and true as 0, 1 and 2. ANY is then the maximum, and ALL the minimum. */
  private String like(String patterns) throws StatementException {
    if (!fitsSubquery(VALUE) || !fitsSubquery(SET)) {
      throw unsupported(" in this place");
    }
    boolean ignoresCase = operator.endsWith("ILIKE") || common.type().ignoresCase();
    String test =
        "%1$s(lockstep_text) %2$s %1$s(lockstep_glob(value, '\\'))"
            .formatted(
                ignoresCase ? "lockstep_lower" : "", operator.replaceFirst("I?LIKE", "GLOB"));
    // The markers keep a later lowering, as of a view, from changing the arithmetic.
    String rank = "%s(coalesce(2 * (%s), 1))".formatted(all ? "min" : "max", test);
    String truth = "nullif(coalesce(%s, %s), 1) / 2".formatted(rank, all ? 2 : 0);
    return "(SELECT %s FROM (SELECT %s AS lockstep_text, %s AS lockstep_set), json_each(lockstep_set))"
        .formatted(
            call.marked(truth).sql(), common.value(VALUE), common.typed("members", patterns));
  }

  /** Whether an operand keeps its meaning when it moves into a subquery. */
  private boolean fitsSubquery(int index) {
    return !call.site().isTable()
        && !call.node()
            .operand(index)
            .contains(part ->
                part.isAggregate() || part.meaning().isVolatile() || part.form() == Form.WINDOW);
  }

  private StatementException unsupported(String place) {
    return Refusal.unsupported(
        "%s %s is not supported%s; join the conditions with %s"
            .formatted(operator, call.name(), place, all ? "AND" : "OR"));
  }
}
