package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.ConstraintNames;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.catalog.TableModel.Kind;
import dev.lockstep.sql.ddl.source.TableMerge;
import dev.lockstep.sql.ddl.source.TextChanges;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;

/**
 * Prepares the renaming of a table or column. As in PostgreSQL, the constraints keep the names that
 * were derived from the old one.
 */
public record KeptNames(Rename rename, TextChanges texts, Workspace workspace) {
  /** Adds the statements that write these names into their definitions. */
  public void pin() throws StatementException, SQLException {
    Catalog catalog = workspace.catalog();
    StoredDefinition table = catalog.definition(rename.table());
    if (table == null
        || table.name().startsWith(GeneratedNames.IMPORT_PREFIX)
        || SequenceUpdate.isSequence(table.sql())) {
      return;
    }
    Overwrite overwrite = new Overwrite();
    pinConstraints(table, overwrite);
    overwrite.addWithNewVersion(workspace);
  }

  private void pinConstraints(StoredDefinition table, Overwrite overwrite)
      throws StatementException, SQLException {
    ConstraintNames names = new ConstraintNames(TableModel.of(table.sql()));
    String pinned =
        names.pinned(each ->
            rename.column() == null
                || names.isNumbered(each)
                || (each.kind() != Kind.PRIMARY_KEY
                    && names.columnsOf(each).contains(SqlNames.lower(rename.column()))));
    if (!pinned.equals(table.sql())) {
      replace(
          table, pinned, new TableMerge(table.sql(), texts.find(table), pinned).text(), overwrite);
    }
  }

  private void replace(StoredDefinition object, String stored, String text, Overwrite overwrite) {
    overwrite.set(object, Words.string(stored));
    texts.supersede(object.sql());
    if (text != null) {
      texts.record(stored, text);
    }
  }
}
