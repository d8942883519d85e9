package dev.lockstep.sql.translate.ddl;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.error.InvalidStatementException;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.syntax.Definition;
import java.sql.SQLException;
import java.util.List;

/**
 * Translates {@code COMMENT ON}. A comment on a table or column is stored as an SQL comment in the
 * CREATE TABLE statement. Comments on other objects are discarded.
 */
final class CommentOn {

  private CommentOn() {}

  /** Returns the equivalent SQLite statements. */
  static List<String> translate(Definition.Comment tree, Catalog catalog)
      throws InvalidStatementException, SQLException {
    boolean ofColumn = tree.kind() == Definition.ObjectKind.COLUMN;
    String name = tree.object().name();
    SchemaNames.check(tree.object());
    if (!catalog.isUsed(name)) {
      throw new InvalidStatementException(
          SqlState.UNDEFINED_TABLE.code(), "no such table, view or index: " + name);
    }
    if (!(ofColumn || tree.kind() == Definition.ObjectKind.TABLE) || !catalog.isTable(name)) {
      return List.of(AlterConditions.nothing(catalog.unusedName(name + "_comment")));
    }
    TableDefinition present = TableDefinition.of(catalog, name);
    String changed = present.edit().withComment(ofColumn ? tree.member() : null, tree.text());
    return present.checkedAndReplacedBy(changed, catalog);
  }
}
