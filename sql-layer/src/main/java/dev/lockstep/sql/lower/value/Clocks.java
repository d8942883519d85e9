package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.UncheckedSqlException;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.SqlType.Trait;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives CURRENT_TIMESTAMP and CURRENT_TIME the fraction that they lack in SQLite. The rewritten SQL
 * calls only SQLite's functions, so other programs and older nodes can evaluate it. They compute
 * milliseconds.
 */
public final class Clocks {
  /** How SQL asks for a fraction. The spelling tells which of these a stored definition has. */
  private enum Fraction {
    MILLISECONDS("'subsec'", 3),
    MICROSECONDS("'subsec', 'subsecond'", 6),
    /** What remains of microseconds in a type with fewer digits. */
    CUT("'subsecond'", 3);

    final String modifiers;
    final int digits;

    Fraction(String modifiers, int digits) {
      this.modifiers = modifiers;
      this.digits = digits;
    }

    boolean isIn(List<SchemaObject> objects) {
      String end = "('now', " + modifiers + "), '";
      return objects.stream().anyMatch(object -> object.stored().sql().contains(end));
    }
  }

  /** A clock, named by its keyword. */
  public enum Clock {
    CURRENT_TIMESTAMP("datetime", SqlType.TIMESTAMP.with(Trait.ZONED, true)),
    CURRENT_TIME("time", SqlType.TIME);

    private final String function;
    final SqlType type;

    /** Rounded to seconds. */
    final String rounded;

    Clock(String function, SqlType type) {
      this.function = function;
      this.type = type;
      this.rounded = function + "('now', '+0.5 seconds')";
    }

    /** Returns the time in the stored form, which omits a fraction of zero. */
    private String precise(Fraction fraction) {
      return "replace(" + function + "('now', " + fraction.modifiers + "), '.000', '')";
    }

    /** Returns the time without trailing zeros. */
    private String text(Fraction fraction) {
      return "rtrim(rtrim(" + function + "('now', " + fraction.modifiers + "), '0'), '.')";
    }
  }

  private Clocks() {}

  /** Returns the clock for which a stored definition has this SQL, or null. */
  public static @Nullable Clock storedAs(String sql) {
    // Calcite respells the names of functions.
    String plain = SqlNames.lower(sql.replace("`", ""));
    for (Clock clock : Clock.values()) {
      if (Stream.of(Fraction.values()).map(clock::precise).anyMatch(plain::equals)) {
        return clock;
      }
    }
    return null;
  }

  /** Returns the type of CURRENT_TIMESTAMP or CURRENT_TIME. */
  public static SqlType type(String keyword, Site site) {
    return Clock.valueOf(keyword)
        .type
        .withScale(site.clockHasFraction() ? fractionAt(site).digits : 0);
  }

  /**
   * A database keeps the fraction that its definitions have. A default in milliseconds would
   * otherwise lie before the {@code now()} of its own transaction.
   */
  private static Fraction fractionAt(Site site) {
    List<SchemaObject> objects;
    try {
      objects = site.catalog().schema().objects();
    } catch (SQLException e) {
      throw new UncheckedSqlException(e);
    }
    return Fraction.MICROSECONDS.isIn(objects)
            || (site.catalog().convertsValues() && !Fraction.MILLISECONDS.isIn(objects))
        ? Fraction.MICROSECONDS
        : Fraction.MILLISECONDS;
  }

  /** Returns the SQL for CURRENT_TIMESTAMP or CURRENT_TIME, given its {@link #type}. */
  public static String sql(String keyword, SqlType type) {
    Fraction fraction =
        type.scale() == Fraction.MICROSECONDS.digits
            ? Fraction.MICROSECONDS
            : Fraction.MILLISECONDS;
    return type.scale() == 0 ? keyword : Clock.valueOf(keyword).precise(fraction);
  }

  /** Whether a stored default is CURRENT_TIMESTAMP as the session's local time. */
  public static boolean isLocal(String storedDefault) {
    Clock clock = Clock.CURRENT_TIMESTAMP;
    return Stream.of(Fraction.values())
            .anyMatch(each -> storedDefault.equals(local(clock.precise(each), each.digits)))
        || storedDefault.equals(local(clock.rounded, 0));
  }

  private static String local(String instant, int scale) {
    return TypeMarker.around("lockstep_local(" + instant + ")", SqlType.TIMESTAMP.withScale(scale));
  }

  /** Returns a default with its keyword again, so that it can be converted to another type. */
  public static String unconverted(String storedDefault) {
    for (Clock clock : Clock.values()) {
      if (storedDefault.equals(clock.rounded)) {
        return clock.name();
      }
    }
    return isLocal(storedDefault) ? Clock.CURRENT_TIMESTAMP.name() : storedDefault;
  }

  /**
   * Converts the clock to a text or to fewer digits without Lockstep's functions. Returns any other
   * operand unchanged.
   */
  public static Operand convert(Operand operand, SqlType target) {
    Clock clock =
        operand.type().isMoment() && operand.sql().startsWith("replace(")
            ? storedAs(operand.sql())
            : null;
    if (clock == null) {
      return operand;
    }
    for (Fraction fraction : Fraction.values()) {
      if (!operand.sql().equals(clock.precise(fraction))) {
        continue;
      } else if (target.is(Kind.TEXT)) {
        return operand.with(clock.text(fraction), SqlType.TEXT);
      } else if (target.is(clock.type.kind()) && target.scale() == 0) {
        return operand.with(clock.rounded, clock.type.withScale(0));
      } else if (target.is(clock.type.kind())
          && fraction == Fraction.MICROSECONDS
          && target.scale() < fraction.digits) {
        return operand.with(clock.precise(Fraction.CUT), clock.type.withScale(Fraction.CUT.digits));
      }
    }
    return operand;
  }

  /**
   * Makes a time or timestamp read the clock in whole seconds. Schemas written for SQLite keep the
   * time in text columns, and their programs parse that form.
   */
  public static Operand forTextColumn(Operand operand) {
    for (Clock clock : Clock.values()) {
      for (Fraction fraction : Fraction.values()) {
        String precise = clock.precise(fraction);
        if (operand.sql().equals(precise)) {
          return operand.with(clock.name(), clock.type.withScale(0));
        } else if (operand.type().isMoment() && operand.sql().contains(precise)) {
          return operand.with(operand.sql().replace(precise, clock.name()), operand.type());
        }
      }
    }
    return operand;
  }

  /**
   * Cuts the fractions off the values that a CHECK compares with the clock. SQLite gives a CHECK
   * only whole seconds, so {@code created <= now()} would otherwise refuse the present.
   */
  public static List<Operand> comparedInCheck(Bound comparison, List<Operand> operands) {
    return readsClock(comparison) ? operands.stream().map(Clocks::truncated).toList() : operands;
  }

  private static Operand truncated(Operand value) {
    if (!value.type().isMoment() || value.type().scale() <= 0 || readsClock(value.node())) {
      return value;
    }
    int length = (value.is(Kind.TIME) ? "23:59:59" : "2026-01-31 23:59:59").length();
    return value.marked(
        "substr(" + value.sql() + ", 1, " + length + ")", value.type().withScale(0));
  }

  private static boolean readsClock(@Nullable Bound node) {
    return node != null
        && node.contains(part -> part.form() == Form.NOW && !part.name().equals("CURRENT_DATE"));
  }
}
