package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.bind.tree.WholeRow;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.Json;
import dev.lockstep.sql.runtime.value.JsonType;
import dev.lockstep.sql.runtime.value.ParameterCheck;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.runtime.value.RangeType;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.JsonTypes;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.TypeErrors;
import dev.lockstep.sql.type.TypeFamily;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** JSON is held as the text that was given, and JSONB as the text of its normal form. */
public final class JsonValues extends Representation {
  JsonValues(Context context) {
    super(context);
  }

  @Override
  boolean owns(SqlType type) {
    return type.custom() instanceof JsonType;
  }

  /** Converts a value to JSON or JSONB. A text is parsed. */
  public static Operand as(Context context, SqlType type, Operand value) throws StatementException {
    return context.representation(type).convert(value, type.toColumnType(), Use.ASSIGN, null);
  }

  @Override
  public Operand convert(Operand operand, ColumnType target, Use use, @Nullable String column)
      throws StatementException {
    Operand source = readable(operand, use);
    if (source.type().matches(JsonTypes.JSONB) && target.custom() == JsonType.JSON) {
      return source.with(source.sql(), JsonTypes.JSON);
    }
    boolean normalises = source.type().matches(JsonTypes.JSON) && target.custom() == JsonType.JSONB;
    return super.convert(normalises ? toText(source) : source, target, use, column);
  }

  /** Turns a value that is neither JSON nor a text into one of them. */
  private Operand readable(Operand operand, Use use) throws StatementException {
    if (operand.is(Kind.DYNAMIC) && operand.column() != null && use == Use.CAST) {
      // A text in an unchecked column goes to Lockstep's parser, whose error shows the value.
      return operand.with(
          "iif(typeof(%1$s) = 'blob', json(%1$s), %1$s)".formatted(operand.sql()), SqlType.TEXT);
    } else if (operand.is(Kind.DYNAMIC) && !operand.adapts()) {
      // Only SQLite reads its binary JSON.
      return operand.marked("json(" + operand.sql() + ")", JsonTypes.JSON);
    } else if (operand.is(Kind.BOOLEAN)) {
      return context.conversions().toText(operand);
    }
    return operand.type().isNumber() ? operand.with(operand.exact().sql(), SqlType.TEXT) : operand;
  }

  @Override
  Operand castTo(Operand operand, ColumnType target) {
    return target.kind() == ColumnType.Kind.INTEGER
        ? operand.with("lockstep_cast(" + operand.sql() + ", 'NUMERIC')", SqlType.NUMERIC)
        : operand.with(operand.sql(), SqlType.TEXT);
  }

  @Override
  public List<Operand> compare(String operator, List<Operand> operands, SqlType type)
      throws StatementException {
    if (operands.stream().noneMatch(operand -> operand.type().matches(JsonTypes.JSONB))) {
      // PostgreSQL cannot compare JSON, and 0.2.0 compares a cast's text without its blanks.
      return operands.stream().map(JsonForms::asInSqlite).toList();
    }
    List<Operand> converted =
        comparands(operands, JsonTypes.JSONB, TypeFamily.isOrdering(operator));
    boolean comparesTexts = converted.stream().skip(1).allMatch(JsonValues::hasOneSpelling);
    return TypeFamily.isOrdering(operator) || comparesTexts
        ? converted
        : converted.stream().map(EqualityKeys::orValue).toList();
  }

  /**
   * Whether this is a constant without numbers. Only they have several normal forms, as 1 and 1.0.
   */
  private static boolean hasOneSpelling(Operand operand) {
    return operand.is(Kind.NULL) || operand.sql().matches("'[^'\\d]*+'");
  }

  /** Gives the results of {@code ->>} the blanks of JSONB's normal form. No index serves them. */
  public static List<Operand> spaced(Context context, List<Operand> texts) {
    return context.site().isPortable() ? texts : texts.stream().map(JsonForms::spaced).toList();
  }

  /** Adds the blanks in a comparison with the literal text of an object or array. */
  static List<Operand> compared(Context context, List<Operand> sides) {
    for (Operand side : sides) {
      if (side.literal() instanceof String text && (text.startsWith("{") || text.startsWith("["))) {
        return spaced(context, sides);
      }
    }
    return sides;
  }

  /** Returns SQL for any value or row as a JSON text, or for NULL as NULL. */
  public static String of(Context context, Operand value) throws StatementException {
    if (value.is(Kind.ROW)) {
      return value.sql();
    } else if (JsonTypes.isJson(value)) {
      return as(context, JsonTypes.JSON, value).sql();
    } else if (value.literal() != null) {
      return Coercion.literal(Json.text(value.literal()));
    } else if (value.isLong()) {
      return DecimalTexts.withScale(value);
    } else if (context.zones().applyTo(value)) {
      return context.zones().call("lockstep_local_json", value.sql());
    } else if (context.zones().applyToElements(value.type())) {
      return context.zones().call("lockstep_local_jsons", value.sql());
    } else if (value.type().isInterval() || value.type().custom() == RangeType.TSTZRANGE) {
      return of(context, Operand.of(context.conversions().toText(value).sql(), SqlType.TEXT));
    } else if (hasOwnScales(value, context.site())) {
      return "('[' || lockstep_array_join(%s, ',', 'null') || ']')".formatted(value.sql());
    } else if (value.is(Kind.DYNAMIC)) {
      context.parameters().restrict(value, ParameterCheck.Rule.NO_TYPED_VALUE);
    }
    return "lockstep_json_of(%s, %s)"
        .formatted(
            Padding.withPadding(value).sql(),
            Coercion.literal(value.type().toConversionTarget().sql()));
  }

  /**
   * Whether a value is an array whose items have their own trailing zeros, which {@code
   * lockstep_json_of} would drop. An index keeps the SQL of earlier releases.
   */
  private static boolean hasOwnScales(Operand value, Site site) {
    return value.is(Kind.CUSTOM)
        && value.type().custom() instanceof ArrayType array
        && array.element().equals(ColumnType.NUMERIC)
        && site.destination() != Site.Destination.TABLE
        && !site.isStored();
  }

  /** Returns the JSON text of a whole row. */
  public static String ofRow(Context context, WholeRow row) throws StatementException {
    Relation table = row.relation();
    StringJoiner members = new StringJoiner(" || ", "", " || '}'");
    StringJoiner isMissing = new StringJoiner(" AND ");
    String separator = "{";
    for (Relation.Column column : table.columns()) {
      if (!column.hidden()) {
        String name = Words.name(row.alias()) + "." + Words.name(column.name());
        TypeErrors.refuseInterval(column.type());
        members.add(Coercion.literal(separator + Json.quoted(column.name()) + ":"));
        members.add(
            "ifnull("
                + of(context, context.longDecimals().ofStored(Operand.of(name, column)))
                + ", 'null')");
        isMissing.add(name + " IS NULL");
        separator = ",";
      }
    }
    // A row of NULLs is taken for the one that an outer join has not found.
    return table.optional() || !table.primaryKey().isEmpty()
        ? "iif(%s, NULL, %s)".formatted(isMissing, members)
        : members.toString();
  }
}
