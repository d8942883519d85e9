package dev.lockstep.sql.syntax;

import java.util.regex.Pattern;

/** The strings that name a date or a timestamp without an offset. */
public final class LocalTimeLiterals {
  /** The warning for a view or default that takes such a string for an instant. */
  public static final String WARNING =
      "each session reads a literal without an offset in its own time zone, where PostgreSQL fixes"
          + " the instant now; write the offset";

  private static final Pattern LOCAL = Pattern.compile("\\d{4}-\\d\\d?-\\d\\d?([ T][\\d:.]+)?");

  private LocalTimeLiterals() {}

  public static boolean isOne(Expression node) {
    return node.form() == Expression.Form.STRING && LOCAL.matcher(node.name()).matches();
  }
}
