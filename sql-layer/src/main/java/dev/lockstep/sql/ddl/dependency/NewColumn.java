package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.ddl.mode.Dependents;
import dev.lockstep.sql.ddl.source.SqlTexts;
import dev.lockstep.sql.ddl.source.TextChanges;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;

/**
 * Recompiles the objects that become outdated when a table gets a column of a new name. A trigger
 * may convert its values for a dropped column of that name, and a translated view may rely on the
 * number of columns that its {@code *} had.
 */
public final class NewColumn {
  private NewColumn() {}

  /** Recompiles those of the objects that need it, and whose written text is valid. */
  public static void recompileUsers(
      String table,
      String column,
      List<StoredDefinition> objects,
      TextChanges texts,
      Workspace workspace)
      throws StatementException, SQLException {
    Overwrite overwrite = new Overwrite();
    for (StoredDefinition object : objects) {
      // Most tables have no views and triggers, and then need no copy of the schema.
      boolean mayUse =
          (object.type().equals("view") || object.type().equals("trigger"))
              && SqlTexts.tokens(object.sql()).contains(SqlNames.lower(table));
      String text =
          mayUse && mayBeOutdated(object, table, column, workspace.catalog())
              ? texts.find(object)
              : null;
      if (text == null || SqlTexts.hasGeneratedCode(text)) {
        continue;
      }
      // The text may be invalid in the middle of a migration.
      String stored = Retranslation.of(object, text, workspace);
      if (stored != null && !SqlTexts.areAlike(stored, object.sql())) {
        Retranslation.requirePresentMeaning(object, text, workspace);
        overwrite.set(object, Words.string(stored));
        texts.supersede(object.sql());
        texts.record(stored, text);
      }
    }
    overwrite.addTo(workspace);
  }

  private static boolean mayBeOutdated(
      StoredDefinition object, String table, String column, Catalog catalog) throws SQLException {
    Dependents dependents = new Dependents(catalog);
    return switch (object.type()) {
      case "trigger" -> dependents.reliesOn(object, table, column);
      case "view" ->
          dependents.uses(object, table)
              && !catalog.compiles("SELECT 1 FROM " + Words.name(object.name()));
      default -> false;
    };
  }
}
