package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.text.SqlNames;

/**
 * An entry in {@code WITH (…)} of a view, or in {@code SET (…)} or {@code RESET (…)}.
 *
 * @param name in lower case
 * @param value without quotes; null after RESET
 */
public record ViewOption(String name, String value) {
  public static final String BARRIER = "security_barrier";
  public static final String INVOKER = "security_invoker";
  public static final String CHECK = "check_option";

  /** Reads the value as PostgreSQL reads a boolean. Returns null if it is none. */
  public Boolean truth() {
    return switch (SqlNames.lower(value)) {
      case "t", "tr", "tru", "true", "y", "ye", "yes", "on", "1" -> Boolean.TRUE;
      case "f", "fa", "fal", "fals", "false", "n", "no", "of", "off", "0" -> Boolean.FALSE;
      default -> null;
    };
  }

  /** Returns the option as {@code pg_class.reloptions} shows it. */
  public String text() {
    return name + "=" + value;
  }
}
