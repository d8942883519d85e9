package dev.lockstep.sql.lower;

import dev.lockstep.sql.lower.OperandType.Kind;
import dev.lockstep.sql.lower.OperandType.Trait;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ColumnType.Variant;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Records the type of a rewritten expression by wrapping it in a cast that does not change the
 * value, such as {@code CAST(… AS LOCKSTEP_DECIMAL(11,2))}. When the same SQL is rewritten again,
 * as part of a view or a replayed DDL statement, the rewriter takes the type from the cast and
 * leaves the expression unchanged.
 */
final class TypeMarker {
  private static final Pattern NAME =
      Pattern.compile(
          "LOCKSTEP_(BOOLEAN|INTEGER|DECIMAL|REAL|TEXT|UUID|TIME|DATE|TIMESTAMP|DURATION|PERIOD"
              + "|CHAR|VARCHAR|NULL|TIMESTAMPTZ)(?:_TEXT|_MIXED)?(?:\\((\\d{1,3}|(?<=CHAR_TEXT\\()\\d{4,9})(?:,"
              + " ?(\\d{1,3}))?\\))?");

  /** Follows the stored name of a custom type. A cast to the name alone converts its operand. */
  private static final String CUSTOM_SUFFIX = "(0)";

  private TypeMarker() {}

  static String around(String sql, OperandType type) {
    if (type.is(Kind.CUSTOM)) {
      return "CAST(" + sql + " AS " + type.custom().storedName() + CUSTOM_SUFFIX + ")";
    } else if (type.isFixedLength()) {
      return "CAST(" + sql + " AS LOCKSTEP_CHAR_TEXT(" + type.size() + "))";
    } else if (type.isVarying()) {
      return "CAST(" + sql + " AS LOCKSTEP_VARCHAR_TEXT)";
    }
    String name = type.variant() == Variant.WITH_ZONE ? "TIMESTAMPTZ" : type.kind().name();
    // Types that are stored as strings get the suffix _TEXT. Without TEXT in the type name,
    // SQLite's CAST would convert the value to a number.
    String suffix =
        switch (type.kind()) {
          case NULL, ANY, CUSTOM -> null;
          case BOOLEAN, REAL, TEXT -> "";
          case DURATION -> type.scale() < 0 ? "" : "(" + type.scale() + ")";
          case INTEGER -> "(" + type.toColumnType().size() + ")";
          case DECIMAL ->
              type.scale() < 0
                  ? ""
                  : (type.hasMixedScale() ? "_MIXED(" : "(")
                      + type.precision()
                      + ","
                      + type.scale()
                      + ")";
          case UUID, PERIOD, DATE, TIME, TIMESTAMP ->
              type.scale() < 0 ? "_TEXT" : "_TEXT(" + type.scale() + ")";
        };
    return suffix == null ? sql : "CAST(" + sql + " AS LOCKSTEP_" + name + suffix + ")";
  }

  /** Returns whether the node is a marker around an expression that was rewritten earlier. */
  static boolean isMarker(Expression node) {
    return node.form() == Form.CAST && read(node.name()) != null;
  }

  /**
   * Returns the type that a generated type name such as {@code LOCKSTEP_DECIMAL(11,2)} stands for.
   * Returns null for an ordinary type name.
   */
  static OperandType read(String typeName) {
    Matcher name = NAME.matcher(typeName);
    if (!name.matches()) {
      String stored = typeName.replace(CUSTOM_SUFFIX, "");
      return typeName.endsWith(CUSTOM_SUFFIX) && StoredTypeName.isStored(stored)
          ? OperandType.of(ColumnType.of(stored))
          : null;
    }
    int first = name.group(2) == null ? OperandType.UNLIMITED : Integer.parseInt(name.group(2));
    int scale = name.group(3) == null ? 0 : Integer.parseInt(name.group(3));
    if (name.group(1).equals("CHAR")) {
      return first > 0 ? OperandType.fixedLength(first) : null;
    } else if (name.group(1).equals("VARCHAR")) {
      return OperandType.TEXT.with(Trait.VARYING, true);
    } else if (name.group(1).equals("TIMESTAMPTZ")) {
      return OperandType.of(ColumnType.of("TIMESTAMPTZ")).withScale(first);
    }
    Kind kind = Kind.valueOf(name.group(1));
    return switch (kind) {
      case BOOLEAN -> OperandType.BOOLEAN;
      case INTEGER -> first == Long.SIZE ? OperandType.BIGINT : OperandType.INTEGER;
      case DECIMAL ->
          first < 0
              ? OperandType.NUMERIC
              : OperandType.decimal(scale, OperandType.largest(first, scale))
                  .with(Trait.MIXED_SCALE, typeName.contains("_MIXED"));
      default -> OperandType.of(kind).withScale(first);
    };
  }
}
