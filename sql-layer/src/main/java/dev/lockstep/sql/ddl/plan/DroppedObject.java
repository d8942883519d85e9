package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;

/** Translates a trailing {@code IF EXISTS} in DROP, and CASCADE or RESTRICT in DROP TABLE. */
final class DroppedObject {
  private DroppedObject() {}

  /** Returns the equivalent SQLite statements. */
  static List<String> translate(SourceText text, Definition.Drop tree, Catalog catalog)
      throws UntranslatableException, SQLException {
    String name = text.of(tree.name().span());
    if (text.from(tree.name().span()).equals(name)) {
      return List.of(text.sql());
    }
    String drop = "DROP " + text.of(text.token(1)) + (tree.ifExists() ? " IF EXISTS " : " ") + name;
    if (tree.behavior() == null) {
      return List.of(drop);
    }
    String table = tree.name().name();
    String dependent = catalog.dependent(table);
    if (dependent == null) {
      return List.of(drop, requireUnreferenced(table));
    } else if (!catalog.isUsed(table)) {
      return List.of(drop);
    }
    // In standard SQL, CASCADE drops the referring foreign keys. SQLite would delete their rows.
    throw new UntranslatableException(
        "dropping a table that " + dependent + " refers to; drop " + dependent + " first");
  }

  /** Returns a statement that fails if another client has added a foreign key to the table. */
  private static String requireUnreferenced(String table) {
    String error =
        TableDefinition.error(
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST.code(),
            "a new foreign key refers to table " + table + "; drop it first");
    return ("SELECT %s FROM main.sqlite_schema AS t CROSS JOIN temp.pragma_foreign_key_list(t.name,"
            + " 'main') AS k WHERE t.type = 'table' AND t.rootpage > 0 AND k.`table` = %s"
            + " COLLATE NOCASE")
        .formatted(error, Words.string(table));
  }
}
