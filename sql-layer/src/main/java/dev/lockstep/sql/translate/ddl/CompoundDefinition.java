package dev.lockstep.sql.translate.ddl;

import dev.lockstep.sql.catalog.SchemaReader;
import dev.lockstep.sql.error.InvalidStatementException;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits DDL that SQLite cannot run as one statement: CREATE OR REPLACE VIEW, and ALTER TABLE with
 * several actions. Each resulting statement must be analysed against the schema as the previous
 * statement has changed it.
 */
public final class CompoundDefinition {
  /**
   * The maximum number of actions in one ALTER TABLE. Analysing an action takes time proportional
   * to the size of the schema, and cannot be cancelled.
   */
  private static final int ACTIONS_MAX = 200;

  private CompoundDefinition() {}

  /** Splits a compound statement into simple statements. Returns null if it is not compound. */
  public static List<String> split(Words words, SchemaReader schema)
      throws InvalidStatementException, SQLException {
    if (words.are(0, "CREATE", "OR", "REPLACE", "VIEW")) {
      return replacedView(words, schema);
    }
    return words.are(0, "ALTER", "TABLE") ? actions(words) : null;
  }

  private static List<String> replacedView(Words words, SchemaReader schema) throws SQLException {
    int end = words.afterName(4);
    if (end == 4 || words.are(4, "IF", "NOT")) {
      return null;
    }
    String view = words.text(4, end);
    String probe = Words.name(schema.scratchName(words.unquoted(end - 1) + "_check"));
    List<String> parts = new ArrayList<>();
    parts.add("DROP VIEW IF EXISTS " + view);
    parts.add("CREATE " + words.text(3, words.size()));
    // Query the new view to validate it. Otherwise SQLite would let a view with unknown names
    // replace a working view.
    parts.add("CREATE TABLE " + probe + " AS SELECT 1 FROM " + view + " LIMIT 0");
    parts.add("DROP TABLE " + probe);
    schema.triggers(words.unquoted(end - 1)).forEach(trigger -> parts.add(trigger.sql()));
    return parts;
  }

  /**
   * Splits {@code ALTER TABLE t ADD a INT, DROP b} into one statement per action. Returns null
   * unless there are several actions.
   */
  private static List<String> actions(Words words) throws InvalidStatementException {
    int name = words.are(2, "IF", "EXISTS") ? 4 : 2;
    int first =
        words.afterName(words.are(name, "ONLY") && !isAction(words, name + 1) ? name + 1 : name);
    List<Words.Range> actions = words.items(first, words.size());
    if (actions.size() < 2
        || !actions.stream().allMatch(action -> isAction(words, action.begin()))) {
      return null;
    }
    if (actions.size() > ACTIONS_MAX) {
      throw new InvalidStatementException(
          SqlState.PROGRAM_LIMIT_EXCEEDED.code(),
          "ALTER TABLE takes at most " + ACTIONS_MAX + " actions");
    }
    return actions.stream().map(action -> words.text(0, first) + " " + words.text(action)).toList();
  }

  static boolean isAction(Words words, int index) {
    return words.isOneOf(index, "ADD", "DROP", "ALTER", "RENAME");
  }
}
