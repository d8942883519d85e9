package dev.lockstep.jdbc.metadata;

import java.sql.Types;
import java.util.Locale;

/**
 * What declarations mean in the standard SQL mode, which enforces them. Keep this in line with the
 * node's {@code ColumnType}.
 */
public final class StandardTypes {
  /** The greatest precision of a decimal. */
  static final int DECIMAL_DIGITS = 1000;

  static final int SECOND_SCALE_MAX = 9;

  private static final int SECOND_SCALE_DEFAULT = 6;

  private StandardTypes() {}

  /** Parses a declaration, and adds the precision and scale that the mode implies. */
  public static DeclaredType of(String declaration) {
    DeclaredType type = asDeclared(declaration);
    if (type.hasSeconds()) {
      // The number in TIMESTAMP(3) is what JDBC calls the scale.
      int scale =
          declaration.contains("(")
              ? Math.min(type.precision(), SECOND_SCALE_MAX)
              : SECOND_SCALE_DEFAULT;
      int length =
          type.jdbcType() == Types.TIME && scale > SECOND_SCALE_DEFAULT
              ? "00:00:00.123456789".length()
              : 0;
      return new DeclaredType(type.jdbcType(), type.name(), length, scale);
    }
    return type.name().equalsIgnoreCase("MONEY")
        ? new DeclaredType(type.jdbcType(), type.name(), 19, 2)
        : type;
  }

  /** Parses a declaration, including the names that SQLite's mode takes for other types. */
  public static DeclaredType asDeclared(String declaration) {
    DeclaredType type = DeclaredType.of(declaration);
    return switch (type.name().toUpperCase(Locale.ROOT)) {
      case "INTERVAL", "POINT" -> as(Types.VARCHAR, type);
      case "TIME WITHOUT TIME ZONE" -> as(Types.TIME, type);
      case "TIMESTAMP WITHOUT TIME ZONE" -> as(Types.TIMESTAMP, type);
      case "TIMESTAMP WITH LOCAL TIME ZONE" -> as(Types.TIMESTAMP_WITH_TIMEZONE, type);
      default -> type;
    };
  }

  private static DeclaredType as(int jdbcType, DeclaredType type) {
    return new DeclaredType(jdbcType, type.name(), type.precision(), type.scale());
  }
}
