package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.type.ArrayTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeErrors;
import dev.lockstep.sql.type.TypeFamily;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An array is held as its {@code ArrayText}. */
public final class ArrayValues extends Representation {
  ArrayValues(Context context) {
    super(context);
  }

  @Override
  boolean owns(SqlType type) {
    return type.custom() instanceof ArrayType;
  }

  @Override
  public Operand convert(Operand operand, ColumnType target, Use use, @Nullable String column)
      throws StatementException {
    ArrayType source = ArrayTypes.typeOf(operand);
    if (source == null || !operand.is(Kind.CUSTOM)) {
      return super.convert(operand, target, use, column);
    }
    ColumnType element = ((ArrayType) target.custom()).element();
    SqlType from = SqlType.of(source.element());
    SqlType to = SqlType.of(element);
    String sql = Objects.requireNonNullElse(operand.constant(), operand.sql());
    if (to.is(Kind.INTEGER) && from.isNumber() && !from.is(Kind.INTEGER)) {
      sql = call("round", source, sql);
    } else if (from.is(Kind.BOOLEAN) && to.is(Kind.TEXT)) {
      sql = "replace(replace(" + sql + ", 't', 'true'), 'f', 'false')";
    } else if (to.is(Kind.TEXT)) {
      sql = context.zones().shownArray(sql, operand.type());
    } else if (context.zones().apply() && to.isMoment()) {
      sql = inZone(sql, from, to);
    }
    boolean fits =
        source.element().sql().equals(element.sql())
            || element.equals(ColumnType.TEXT)
            || (from.is(Kind.INTEGER) && element.equals(ColumnType.BIGINT));
    return operand.with(
        fits ? sql : converted(context, sql, target, use, column), SqlType.of(target));
  }

  @Override
  public Operand toText(Operand operand) throws StatementException {
    return context.zones().applyToElements(operand.type())
        ? operand.marked(context.zones().shownArray(operand.sql(), operand.type()), SqlType.TEXT)
        : super.toText(operand);
  }

  /** Prepares an array for its conversion to one of dates or times, which knows only UTC. */
  private String inZone(String array, SqlType from, SqlType to) throws StatementException {
    if (to.hasZone()) {
      return from.hasZone() ? array : context.zones().call("lockstep_instants", array);
    } else if (from.hasZone()) {
      throw Refusal.unsupported(
          "an array of TIMESTAMPTZ cannot become one of local times; cast its elements");
    }
    return from.is(Kind.TEXT) ? "lockstep_without_offset(" + array + ")" : array;
  }

  /** Converts a literal now, and any other SQL when it runs. */
  public static String converted(
      Context context, String sql, ColumnType type, Use use, @Nullable String column)
      throws StatementException {
    ColumnType target = context.site().catalog().types().withLabels(type);
    String literal = stringIn(sql);
    try {
      return literal == null
          ? Coercion.call(sql, target.custom(), use, column)
          : Coercion.literal(use.convert(literal, target, column));
    } catch (InvalidValueException e) {
      throw TypeErrors.invalid(e);
    }
  }

  /** Returns the content of the SQL if it is one string literal, or else null. */
  public static @Nullable String stringIn(@Nullable String sql) {
    if (sql == null || !sql.startsWith("'") || !sql.endsWith("'")) {
      return null;
    }
    String content = sql.substring(1, sql.length() - 1);
    return content.replace("''", "").contains("'") ? null : content.replace("''", "'");
  }

  /** Returns a call of {@code lockstep_array_name} that also passes the type of the elements. */
  public static String call(String name, ArrayType type, String... arguments) {
    return "lockstep_array_%s(%s, %s)"
        .formatted(name, String.join(", ", arguments), Coercion.literal(type.element().sql()));
  }

  @Override
  public String sortKey(Operand operand) throws StatementException {
    ArrayType type = (ArrayType) operand.type().customType();
    requireOrder(type);
    return type.key().around(operand.sql());
  }

  public static void requireOrder(ArrayType type) throws StatementException {
    if (type.element().custom() != null
        && !type.holdsBytes()
        && !type.ignoresCase()
        && !type.holdsJsonb()) {
      throw Refusal.unsupported(
          "the order of " + type.name() + " is not supported; compare single elements");
    }
  }

  @Override
  public List<Operand> compare(String operator, List<Operand> operands, SqlType first)
      throws StatementException {
    if (operands.stream().filter(operand -> !operand.is(Kind.NULL)).count() == 1) {
      return operands;
    }
    ArrayType type = ArrayTypes.common(operator, operands, List.of(), Use.COMPARE);
    // Equal arrays of the other types have the same text, so that an index can find them.
    boolean byKey = TypeFamily.isOrdering(operator) || type.key().hasSpellings();
    List<Operand> compared = new ArrayList<>();
    for (Operand operand : operands) {
      String sql = convert(operand, ColumnType.of(type), Use.COMPARE, null).sql();
      Operand array = operand.with(sql, SqlType.of(type));
      compared.add(byKey ? array.with(sortKey(array), SqlType.DYNAMIC) : array);
    }
    return compared;
  }
}
