package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.legacy.MarkedTypes;
import dev.lockstep.sql.runtime.value.ColumnType.Variant;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;

/**
 * Records the type of a rewritten expression by wrapping it in a cast that does not change the
 * value, such as {@code CAST(… AS LOCKSTEP_DECIMAL(11,2))}. When the same SQL is bound again, as
 * part of a view or a replayed DDL statement, the binder takes the type from the cast and leaves
 * the expression unchanged.
 */
public final class TypeMarker {
  private TypeMarker() {}

  /** Marks SQL that gives a {@code WideDecimal}, which no cast leaves as it is. */
  static String aroundWide(String sql, SqlType type) {
    return "ifnull("
        + sql
        + ", "
        + around("NULL", type).replace("LOCKSTEP_", MarkedTypes.WIDE_PREFIX)
        + ")";
  }

  public static String around(String sql, SqlType type) {
    if (type.is(Kind.CUSTOM)) {
      return "CAST("
          + sql
          + " AS "
          + type.customType().storedName()
          + MarkedTypes.CUSTOM_SUFFIX
          + ")";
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
          case NULL, DYNAMIC, CUSTOM, ROW -> null;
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
}
