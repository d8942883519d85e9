package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import dev.lockstep.sql.type.SqlType.Trait;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gives CURRENT_TIMESTAMP and CURRENT_TIME the milliseconds that they lack in SQLite. The rewritten
 * SQL calls only SQLite's functions, so other programs and older nodes can evaluate it.
 */
public final class Clocks {
  private static final int DIGITS = 3;

  /** A clock, named by its keyword. */
  public enum Clock {
    CURRENT_TIMESTAMP("datetime", SqlType.TIMESTAMP.with(Trait.ZONED, true)),
    CURRENT_TIME("time", SqlType.TIME);

    final SqlType type;

    /** With milliseconds, in the stored form, which omits a fraction of zero. */
    final String precise;

    /** Rounded to seconds. */
    final String rounded;

    /** With milliseconds, but without trailing zeros. */
    final String text;

    Clock(String function, SqlType type) {
      this.type = type;
      this.precise = "replace(" + function + "('now', 'subsec'), '.000', '')";
      this.rounded = function + "('now', '+0.5 seconds')";
      this.text = "rtrim(rtrim(" + function + "('now', 'subsec'), '0'), '.')";
    }
  }

  private Clocks() {}

  /** Returns the clock for which a stored definition has this SQL, or null. */
  public static @Nullable Clock storedAs(String sql) {
    // Calcite respells the names of functions.
    String plain = SqlNames.lower(sql.replace("`", ""));
    for (Clock clock : Clock.values()) {
      if (plain.equals(clock.precise)) {
        return clock;
      }
    }
    return null;
  }

  /** Returns the type of CURRENT_TIMESTAMP or CURRENT_TIME. */
  public static SqlType type(String keyword, boolean hasFraction) {
    return Clock.valueOf(keyword).type.withScale(hasFraction ? DIGITS : 0);
  }

  /** Returns the SQL for CURRENT_TIMESTAMP or CURRENT_TIME, given its {@link #type}. */
  public static String sql(String keyword, SqlType type) {
    return type.scale() == 0 ? keyword : Clock.valueOf(keyword).precise;
  }

  /** Whether a stored default is CURRENT_TIMESTAMP as the session's local time. */
  public static boolean isLocal(String storedDefault) {
    Clock clock = Clock.CURRENT_TIMESTAMP;
    return storedDefault.equals(local(clock.precise, DIGITS))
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
   * Converts the clock to a text or to whole seconds without Lockstep's functions. Returns any
   * other operand unchanged.
   */
  public static Operand convert(Operand operand, SqlType target) {
    for (Clock clock : Clock.values()) {
      if (operand.sql().equals(clock.precise)) {
        if (target.is(Kind.TEXT)) {
          return operand.with(clock.text, SqlType.TEXT);
        } else if (target.is(clock.type.kind()) && target.scale() == 0) {
          return operand.with(clock.rounded, clock.type.withScale(0));
        }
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
      if (operand.sql().equals(clock.precise)) {
        return operand.with(clock.name(), clock.type.withScale(0));
      } else if (operand.type().isMoment() && operand.sql().contains(clock.precise)) {
        return operand.with(operand.sql().replace(clock.precise, clock.name()), operand.type());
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
