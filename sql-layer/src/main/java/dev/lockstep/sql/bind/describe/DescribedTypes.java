package dev.lockstep.sql.bind.describe;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Lineage;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.bind.tree.Subquery;
import dev.lockstep.sql.lower.value.Padding;
import dev.lockstep.sql.pipeline.inference.Family;
import dev.lockstep.sql.pipeline.inference.ValueType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.SqlType.Trait;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Names the type of a value for clients. That is the binder's type, spelled as its column was
 * declared. Frameworks choose Java classes by it, so a computed integer remains a BIGINT, and a
 * value whose type the binder does not check has the type that SQLite gives it.
 */
final class DescribedTypes {
  /** A column can be read many times by each of many queries. */
  private final Map<Bound, ValueType> known = new IdentityHashMap<>();

  ValueType of(Relation.Column column) {
    Lineage lineage = column.lineage();
    ValueType source =
        lineage.stored() != null
            ? ValueType.of(lineage.stored())
            : lineage.values().isEmpty() ? ValueType.ANY : common(lineage.values());
    return spelled(Padding.resultType(column.type()), source);
  }

  /** Returns {@link ValueType#NULL} for a parameter, which adds nothing to a common type. */
  ValueType of(Bound value) {
    ValueType type = known.get(value);
    if (type == null) {
      type =
          value.meaning() instanceof Reference name
              ? of(name.column())
              : spelled(value.type().toColumnType(), inSqlite(value));
      known.put(value, type);
    }
    return type;
  }

  ValueType common(List<Bound> values) {
    ValueType common = ValueType.NULL;
    for (Bound value : values) {
      common = common.or(of(value));
    }
    return common;
  }

  /** Returns the binder's type, or another name if that agrees with it or says more. */
  static ValueType spelled(ColumnType bound, ValueType other) {
    ColumnType named = ColumnType.of(other.declaration());
    boolean isSameKind = named.kind() == bound.kind();
    boolean agrees =
        switch (bound.kind()) {
          case ANY -> true;
          case CUSTOM -> false;
          case INTEGER -> isSameKind && named.size() >= bound.size();
          // The binder takes substr() of a blob for a text.
          case TEXT -> isSameKind || other.family() == Family.BLOB;
          case TIMESTAMP -> isSameKind && named.variant() == bound.variant();
          case BOOLEAN, DECIMAL, REAL, DATE, TIME, UUID -> isSameKind;
        };
    return agrees ? other : ValueType.declared(bound.sql());
  }

  /** Drops a type's length and scale, which do not limit the values that it is compared with. */
  static ColumnType unlimited(ColumnType type) {
    return switch (type.kind()) {
      case DECIMAL -> ColumnType.NUMERIC;
      case TEXT -> ColumnType.TEXT;
      case TIME, TIMESTAMP ->
          new ColumnType(type.kind(), type.size(), ColumnType.TIMESTAMP.scale(), type.variant());
      case BOOLEAN, INTEGER, REAL, DATE, UUID, CUSTOM, ANY -> type;
    };
  }

  private ValueType inSqlite(Bound node) {
    List<Bound> alternatives = Alternatives.of(node);
    if (!alternatives.isEmpty()) {
      return common(alternatives);
    } else if (node.type().has(Trait.BLOB)) {
      return ValueType.BLOB;
    } else if (node.meaning() instanceof Subquery subquery && node.form() == Form.SUBQUERY) {
      List<Relation.Column> columns = subquery.query().result().columns();
      return columns.isEmpty() ? ValueType.ANY : of(columns.get(0));
    }
    return switch (node.form()) {
      case NULL, PARAMETER -> ValueType.NULL;
      case ARITHMETIC -> ofTerm(node.operand(0)).computedWith(ofTerm(node.operand(1)));
      case SIGN -> of(node.operand(0)).number();
      case BITWISE -> ValueType.BIGINT;
      case CAST -> ofCast(node);
      case CALL -> ofCall(node);
      case CONCATENATION, JSON_PATH -> ValueType.TEXT;
      default -> ValueType.ANY;
    };
  }

  /** SQLite's percentile is a floating-point number, so arithmetic on it gives no BIGINT. */
  private ValueType ofTerm(Bound term) {
    return term.bare().isCallOf("percentile_disc") ? ValueType.REAL : of(term);
  }

  private static ValueType ofCast(Bound cast) {
    return cast.is(Kind.INTEGER)
        ? ValueType.BIGINT
        : cast.is(Kind.TEXT) ? ValueType.TEXT : ValueType.ANY;
  }

  private ValueType ofCall(Bound call) {
    if (call.type().has(Trait.JSON) || call.type().has(Trait.JSONB)) {
      return call.type().has(Trait.JSONB) ? ValueType.BLOB : ValueType.TEXT;
    }
    return switch (call.name()) {
      case "abs", "sum", "ceil", "ceiling", "floor" -> of(call.operand(0)).number();
      case "substr", "substring" ->
          of(call.operand(0)).family() == Family.BLOB ? ValueType.BLOB : ValueType.TEXT;
      case "ntile", "year", "quarter", "month", "week", "dayofmonth", "hour", "minute" ->
          ValueType.BIGINT;
      case "unixepoch" ->
          call.operands().stream().skip(1).allMatch(DescribedTypes::keepsWholeSeconds)
              ? ValueType.BIGINT
              : ValueType.NUMERIC;
      case "charindex", "difference", "json_error_position", "lockstep_lock", "lockstep_unlock" ->
          ValueType.INTEGER;
      case "lower_quartile", "upper_quartile", "square" -> ValueType.NUMERIC;
      case "atn2", "coth", "mod", "percentile_disc", "stdev" -> ValueType.REAL;
      case "highlight",
          "json_type",
          "leftstr",
          "offsets",
          "padc",
          "padl",
          "padr",
          "proper",
          "replicate",
          "rightstr",
          "snippet",
          "sqlite_source_id",
          "sqlite_version",
          "strfilter",
          "timediff",
          "unistr_quote" ->
          ValueType.TEXT;
      default -> call.is(Kind.TEXT) ? ValueType.TEXT : ValueType.ANY;
    };
  }

  private static boolean keepsWholeSeconds(Bound modifier) {
    return modifier.literal() instanceof String text && !SqlNames.lower(text).startsWith("subsec");
  }
}
