package dev.lockstep.sql.ddl.hint;

import dev.lockstep.sql.error.StatementException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Removes the hints of CREATE TABLE, and the actions of ALTER that are hints. */
final class TableHints {
  static final String OWNER = "OWNER TO is ignored: objects have no owners, and GRANT gives rights";
  static final String CLUSTER = "CLUSTER is ignored: rows stay in their order";

  private static final String TABLESPACE = "TABLESPACE is ignored: a database is one file";
  private static final String STORAGE = "storage parameters are ignored: SQLite lays out the pages";
  private static final String LOGGED = "UNLOGGED is ignored: every change is logged and replicated";

  private static final String ALTER =
      "^ALTER (?:TABLE|INDEX|VIEW|SEQUENCE) (?:IF EXISTS )?+(?:ONLY (?!ADD |DROP |ALTER |RENAME"
          + " ))?+";
  private static final String AFTER_KEY = "(?:PRIMARY KEY|UNIQUE) <> (?!.*REFERENCES)(?:.* )?";
  private static final String COLUMN = "ALTER (COLUMN )?\\S+ ";

  /** The warning for each action of ALTER. */
  private static final Map<String, String> ACTIONS =
      Map.ofEntries(
          Map.entry("OWNER TO \\S+", OWNER),
          Map.entry("SET TABLESPACE \\S+", TABLESPACE),
          Map.entry("SET (UN)?LOGGED", LOGGED),
          Map.entry("CLUSTER ON \\S+|SET WITHOUT CLUSTER", CLUSTER),
          Map.entry("(RE)?SET <>|SET WITHOUT OIDS", STORAGE),
          Map.entry(COLUMN + "((RE)?SET <>|SET (STORAGE|COMPRESSION) \\w+)", STORAGE),
          Map.entry(
              COLUMN + "SET STATISTICS (- )?\\w+",
              "SET STATISTICS is ignored: ANALYZE chooses its own sample"),
          Map.entry(
              "REPLICA IDENTITY (DEFAULT|FULL|NOTHING|USING INDEX \\S+)",
              "REPLICA IDENTITY is ignored: CREATE FEED publishes changes"),
          Map.entry("(DISABLE|NO FORCE) ROW LEVEL SECURITY", "row security is always disabled"));

  private TableHints() {}

  static void remove(HintedStatement statement) throws StatementException, SQLException {
    Outline all = statement.outline;
    statement.remove(all.find("^CREATE (UNLOGGED) (?:TABLE|SEQUENCE)"), LOGGED);
    Outline body =
        all.find(
            "^CREATE (?:UNLOGGED |TEMP\\w* )?TABLE (?:IF NOT EXISTS )?+\\S+ (?!AS )(.+?)(?: AS"
                + " .*)?$");
    if (body != null) {
      if (body.has("^<>")) {
        for (Outline element : body.find("^(<>)").elements()) {
          removeFromElement(statement, element);
          // A new table has no rows that could escape the constraint.
          statement.remove(element.find("<> (?:.* )?(NOT VALID)$"));
        }
      }
      statement.remove(body.find("(WITHOUT OIDS)"));
      statement.remove(body.find("(USING HEAP)"));
      removeStorage(statement, body);
    }
    Outline actions = all.find(ALTER + "\\S+ (.+)");
    // The options of a view, such as security_invoker, are no hints.
    if (actions != null && !all.has("^ALTER VIEW .* SET <>")) {
      removeActions(statement, actions);
    }
  }

  static void removeStorage(HintedStatement statement, Outline options) {
    statement.remove(options.find("(WITH <>)"), STORAGE);
    statement.remove(options.find("(TABLESPACE \\S+)"), TABLESPACE);
  }

  /** Removes the hints of a column or constraint. */
  private static void removeFromElement(HintedStatement statement, Outline element) {
    if (element.has("PRIMARY KEY|UNIQUE")) {
      IndexHints.removeFromUniqueKey(statement, element);
      statement.remove(element.find("(?:<>|KEY|UNIQUE) (WITH <>)"), STORAGE);
      statement.remove(element.find("(USING INDEX TABLESPACE \\S+)"), TABLESPACE);
      statement.remove(element.find(AFTER_KEY + "(NOT DEFERRABLE(?: INITIALLY IMMEDIATE)?)$"));
      statement.remove(
          element.find(AFTER_KEY + "(?<!NOT )(DEFERRABLE(?: INITIALLY \\w+)?)$"),
          "DEFERRABLE is ignored: a unique key is checked at once, for each row");
    }
  }

  private static void removeActions(HintedStatement statement, Outline list)
      throws StatementException, SQLException {
    List<Outline> actions = list.items();
    List<String> kept = new ArrayList<>();
    for (Outline action : actions) {
      Optional<String> hint = ACTIONS.keySet().stream().filter(action::is).findAny();
      if (hint.isPresent()) {
        statement.warn(ACTIONS.get(hint.get()));
      } else {
        removeFromElement(statement, action);
        kept.add(statement.current(action));
      }
    }
    if (kept.isEmpty()) {
      if (!statement.outline.has("IF EXISTS")) {
        statement.requireRelation(statement.outline.find(ALTER + "(\\S+)"));
      }
      statement.replace(statement.outline, "");
    } else if (kept.size() < actions.size()) {
      statement.replace(list, String.join(", ", kept));
    }
  }
}
