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
              + "|CHAR|VARCHAR|NULL|TIMESTAMPTZ)(?:_TEXT|_MIXED)?(?:\\((\\d{1,3}|(?<=CHAR_TEXT\\()\\d{4,9})(?:,"
              + " ?(\\d{1,3}))?\\))?");

  /** Follows the stored name of a custom type. A cast to the name alone converts its operand. */
  public static final String CUSTOM_SUFFIX = "(0)";

  private MarkedTypes() {}

  /** Whether the node is a marker around an expression that was lowered earlier. */
  public static boolean isMarker(Expression node) {
    return node.form() == Form.CAST && read(node.name()) != null;
  }

  /**
   * Returns the type that a generated type name such as {@code LOCKSTEP_DECIMAL(11,2)} stands for.
   * Returns null for an ordinary type name.
   */
  public static @Nullable SqlType read(String typeName) {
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
              ? SqlType.NUMERIC
              : SqlType.decimal(scale, SqlType.largest(first, scale))
                  .with(Trait.MIXED_SCALE, typeName.contains("_MIXED"));
      default -> SqlType.of(kind).withScale(first);
    };
  }
}
