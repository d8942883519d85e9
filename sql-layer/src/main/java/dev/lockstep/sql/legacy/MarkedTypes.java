package dev.lockstep.sql.legacy;

import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.SqlType.Trait;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the casts with which lowered SQL records its types, such as {@code LOCKSTEP_DECIMAL(11,2)}.
 */
public final class MarkedTypes {
  private static final Pattern NAME =
      Pattern.compile(
          "LOCKSTEP_(BOOLEAN|INTEGER|DECIMAL|REAL|TEXT|UUID|TIME|DATE|TIMESTAMP|DURATION|PERIOD"
              + "|CHAR|VARCHAR|NULL|TIMESTAMPTZ)(?:_TEXT|_MIXED)?(?:\\((\\d{1,4}|(?<=CHAR_TEXT\\()\\d{4,9})(?:,"
              + " ?(\\d{1,4}))?\\))?");

  /** Replaces {@code LOCKSTEP_} in the marker of a wide decimal. */
  public static final String WIDE_PREFIX = "LOCKSTEP_WIDE_";

  /** Follows the stored name of a custom type. A cast to the name alone converts its operand. */
  public static final String CUSTOM_SUFFIX = "(0)";

  private MarkedTypes() {}

  /** Whether the node is a marker around an expression that was lowered earlier. */
  public static boolean isMarker(Expression node) {
    return typeOf(node) != null;
  }

  /**
   * Returns the type that a marker gives its first operand, or null for another node. Every cast
   * would change a wide decimal, so its marker is {@code ifnull(value, CAST(NULL AS …))}.
   */
  public static @Nullable SqlType typeOf(Expression node) {
    if (node.isCallOf("ifnull") && node.operands().size() == 2) {
      Expression cast = node.operand(1);
      return cast.form() == Form.CAST && cast.name().startsWith(WIDE_PREFIX)
          ? read(cast.name())
          : null;
    }
    return node.form() == Form.CAST ? read(node.name()) : null;
  }

  /**
   * Returns the type that a generated type name such as {@code LOCKSTEP_DECIMAL(11,2)} stands for.
   * Returns null for an ordinary type name.
   */
  public static @Nullable SqlType read(String typeName) {
    if (typeName.startsWith(WIDE_PREFIX)) {
      SqlType type = read("LOCKSTEP_" + typeName.substring(WIDE_PREFIX.length()));
      return type == null ? null : type.with(Trait.SHORT, false);
    }
    Matcher name = NAME.matcher(typeName);
    if (!name.matches()) {
      String stored = typeName.replace(CUSTOM_SUFFIX, "");
      return typeName.endsWith(CUSTOM_SUFFIX) && StoredTypeName.isStored(stored)
          ? SqlType.of(ColumnType.of(stored))
          : null;
    }
    int first = name.group(2) == null ? SqlType.UNLIMITED : Integer.parseInt(name.group(2));
    int scale = name.group(3) == null ? 0 : Integer.parseInt(name.group(3));
    if (name.group(1).equals("CHAR")) {
      return first > 0 ? SqlType.fixedLength(first) : null;
    } else if (name.group(1).equals("VARCHAR")) {
      return SqlType.TEXT.with(Trait.VARYING, true);
    } else if (name.group(1).equals("TIMESTAMPTZ")) {
      return SqlType.of(ColumnType.of("TIMESTAMPTZ")).withScale(first);
    }
    Kind kind = Kind.valueOf(name.group(1));
    return switch (kind) {
      case BOOLEAN -> SqlType.BOOLEAN;
      case INTEGER -> first == Long.SIZE ? SqlType.BIGINT : SqlType.INTEGER;
      case DECIMAL ->
          first < 0
              ? SqlType.NUMERIC.shortened()
              : SqlType.decimal(scale, SqlType.largest(first, scale))
                  .with(Trait.MIXED_SCALE, typeName.contains("_MIXED"))
                  .shortened();
      default -> SqlType.of(kind).withScale(first);
    };
  }
}
