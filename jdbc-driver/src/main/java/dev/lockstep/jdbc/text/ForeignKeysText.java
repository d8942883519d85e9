package dev.lockstep.jdbc.text;

import dev.lockstep.jdbc.metadata.DriverSqlToken;
import java.util.ArrayList;
import java.util.List;

/**
 * An SQL script, split into the {@code PRAGMA foreign_keys = ...} statements at its start and end
 * and the SQL between them. For example, a script that rebuilds a table first turns foreign keys
 * off and finally turns them on again.
 *
 * @param before the values set before the other statements
 * @param statements the SQL between the pragmas; empty if there is none
 * @param after the values set after the other statements
 */
public record ForeignKeysText(List<Boolean> before, String statements, List<Boolean> after) {
  private static final String NAME = "foreign_keys";

  /** Parses the SQL, or returns null if it neither begins nor ends by setting the pragma. */
  public static ForeignKeysText of(String sql) {
    List<List<DriverSqlToken>> all = statementsOf(sql);
    List<Boolean> before = new ArrayList<>();
    List<Boolean> after = new ArrayList<>();
    int first = 0;
    int last = all.size();
    while (first < last && settingOf(all.get(first)) != null) {
      before.add(settingOf(all.get(first++)));
    }
    while (first < last && settingOf(all.get(last - 1)) != null) {
      after.add(0, settingOf(all.get(--last)));
    }
    if (before.isEmpty() && after.isEmpty()) {
      return null;
    }
    String rest = first == last ? "" : sql.substring(start(all.get(first)), end(all.get(last - 1)));
    return new ForeignKeysText(before, rest, after);
  }

  /** Returns whether the SQL only queries {@code PRAGMA foreign_keys}. */
  public static boolean isQuery(String sql) {
    List<List<DriverSqlToken>> all = statementsOf(sql);
    return all.size() == 1 && valueIndex(all.get(0)) == all.get(0).size();
  }

  /**
   * Splits a script into parts, starting a new part at each {@code PRAGMA foreign_keys = OFF} in
   * the middle of the script. For example, "A; OFF; B" becomes "A;" and "OFF; B". A pragma at the
   * very start or end causes no split.
   */
  public static List<String> splitBeforeOff(String sql) {
    List<String> parts = new ArrayList<>();
    int begin = 0;
    int off = -1;
    boolean hasStatements = false;
    for (List<DriverSqlToken> statement : statementsOf(sql)) {
      Boolean setting = settingOf(statement);
      if (setting == null) {
        if (off > begin) {
          parts.add(sql.substring(begin, off));
          begin = off;
        }
        hasStatements = true;
      } else if (!setting && hasStatements) {
        off = start(statement);
      }
    }
    parts.add(sql.substring(begin));
    return parts;
  }

  public boolean switchesOff() {
    return before.contains(false) || after.contains(false);
  }

  /** Returns whether any statement of the SQL turns foreign keys off. */
  public static boolean switchesOff(String sql) {
    return statementsOf(sql).stream().anyMatch(each -> Boolean.FALSE.equals(settingOf(each)));
  }

  /**
   * Tokenizes a script and splits it into statements at every semicolon. A CREATE TRIGGER is
   * wrongly split at the semicolons in its body. That is harmless, because callers look only for
   * PRAGMA statements, and a trigger cannot contain any.
   */
  private static List<List<DriverSqlToken>> statementsOf(String sql) {
    List<List<DriverSqlToken>> all = new ArrayList<>();
    List<DriverSqlToken> statement = new ArrayList<>();
    for (DriverSqlToken token : DriverSqlToken.of(sql)) {
      if (!token.is(";")) {
        statement.add(token);
      } else if (!statement.isEmpty()) {
        all.add(statement);
        statement = new ArrayList<>();
      }
    }
    if (!statement.isEmpty()) {
      all.add(statement);
    }
    return all;
  }

  private static int start(List<DriverSqlToken> statement) {
    return statement.get(0).start();
  }

  private static int end(List<DriverSqlToken> statement) {
    return statement.get(statement.size() - 1).end();
  }

  /** Returns the index after {@code PRAGMA [main.]foreign_keys}, or -1 for other statements. */
  private static int valueIndex(List<DriverSqlToken> statement) {
    if (!statement.get(0).is("PRAGMA")) {
      return -1;
    }
    boolean qualified = statement.size() > 2 && statement.get(2).is(".");
    int name = qualified ? 3 : 1;
    boolean found =
        name < statement.size()
            && statement.get(name).isName()
            && statement.get(name).text().equalsIgnoreCase(NAME);
    return found ? name + 1 : -1;
  }

  /** Returns the value that a statement sets the pragma to, or null if it sets no valid value. */
  private static Boolean settingOf(List<DriverSqlToken> statement) {
    int next = valueIndex(statement);
    if (next < 0 || next >= statement.size()) {
      return null;
    }
    boolean parentheses = statement.get(next).is("(");
    int length = next + (parentheses ? 3 : 2);
    if (statement.size() != length
        || !parentheses && !statement.get(next).is("=")
        || parentheses && !statement.get(next + 2).is(")")) {
      return null;
    }
    return switch (SqlText.folded(statement.get(next + 1).text())) {
      case "1", "on", "yes", "true" -> true;
      case "0", "off", "no", "false" -> false;
      default -> null;
    };
  }
}
