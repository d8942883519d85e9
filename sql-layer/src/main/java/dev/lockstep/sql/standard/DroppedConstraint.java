package dev.lockstep.sql.standard;

import dev.lockstep.sql.text.SqlNames;
import java.sql.SQLException;

/**
 * {@code ALTER TABLE … DROP CONSTRAINT} of a unique key that is an index, as {@link
 * AddedConstraint} makes it. SQLite looks in the table's definition alone.
 */
final class DroppedConstraint {
  private DroppedConstraint() {}

  /** SQLite's statement; null if it is another one, or SQLite says the right thing to it. */
  static String translate(Words words, SchemaReader schema) throws SQLException {
    int table = words.are(2, "ONLY") && !words.are(3, "DROP") ? 3 : 2;
    int drop = words.afterName(table);
    if (!words.are(1, "TABLE") || drop == table || !words.are(drop, "DROP", "CONSTRAINT")) {
      return null;
    }
    boolean ifExists = words.are(drop + 2, "IF", "EXISTS");
    int name = ifExists ? drop + 4 : drop + 2;
    TableDefinition present =
        name == words.size() - 1 ? schema.definition(words.unquoted(drop - 1)) : null;
    if (present == null) {
      return null;
    }
    String constraint = words.unquoted(name);
    if (declares(present, constraint)) {
      return ifExists ? words.text(0, drop + 2) + " " + words.text(name, name + 1) : null;
    }
    if (schema.hasUniqueIndex(present.name(), constraint)) {
      return "DROP INDEX " + Words.name(constraint);
    }
    return ifExists ? AlterConditions.nothing(present.name()) : null;
  }

  private static boolean declares(TableDefinition table, String constraint) {
    Words words = Words.of(table.sql());
    for (int i = 1; i < words.size(); i++) {
      if (words.are(i - 1, "CONSTRAINT") && SqlNames.same(words.unquoted(i), constraint)) {
        return true;
      }
    }
    return false;
  }
}
