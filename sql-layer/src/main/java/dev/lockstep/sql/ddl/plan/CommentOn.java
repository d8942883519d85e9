package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;

/**
 * Translates {@code COMMENT ON}. A comment on a table or column is stored as an SQL comment in the
 * CREATE TABLE statement. The standard mode also stores {@link ViewComments}. Comments on other
 * objects are discarded.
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
    if (catalog.convertsValues() && (ofColumn || tree.kind() == Definition.ObjectKind.VIEW)) {
      CatalogTable view = usableView(name, catalog);
      if (view != null) {
        return onView(view, ofColumn ? tree.member() : null, tree.text(), catalog);
      }
    }
    if (!(ofColumn || tree.kind() == Definition.ObjectKind.TABLE) || !catalog.isTable(name)) {
      return List.of(AlterConditions.nothing(catalog.unusedName(name + "_comment")));
    }
    TableDefinition present = TableDefinition.of(catalog, name);
    String changed = present.edit().withComment(ofColumn ? tree.member() : null, tree.text());
    return present.checkedAndReplacedBy(changed, catalog);
  }

  /** Returns the user's view of this name, or null if there is none or its columns are unknown. */
  static CatalogTable usableView(String name, Catalog catalog) throws SQLException {
    boolean readable =
        !SqlNames.lower(name).startsWith("sqlite_")
            && catalog.compiles("SELECT 1 FROM " + Words.name(name));
    CatalogTable found = readable ? catalog.table(name) : null;
    return found == null || found.view() == null ? null : found;
  }

  /** Overwrites a view's definition. The mode's schema digest guards against concurrent changes. */
  private static List<String> onView(CatalogTable view, String column, String text, Catalog catalog)
      throws InvalidStatementException, SQLException {
    if (column != null && view.column(column) == null) {
      throw new InvalidStatementException(
          SqlState.UNDEFINED_COLUMN.code(), "no such column: " + view.name() + "." + column);
    }
    // The scratch table increments the schema version, so that other connections see the change.
    String scratch = Words.name(catalog.scratchName(view.name() + "_check"));
    return List.of(
        "CREATE TABLE " + scratch + " (found)",
        "DROP TABLE " + scratch,
        "PRAGMA writable_schema = ON",
        "UPDATE sqlite_schema SET sql = %s WHERE type = 'view' AND name = %s"
            .formatted(
                Words.string(ViewComments.changed(view.view(), column, text)),
                Words.string(view.name())),
        "PRAGMA writable_schema = RESET");
  }
}
