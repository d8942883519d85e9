package dev.lockstep.liquibase;

import liquibase.change.Change;
import liquibase.change.ChangeMetaData;
import liquibase.change.DatabaseChange;
import liquibase.change.core.AddColumnChange;
import liquibase.change.core.DropColumnChange;
import liquibase.database.Database;

/**
 * Rolls {@code addColumn} back with {@link AlterTableDropChange}. Liquibase would use its own
 * change, which copies the table and thereby deletes child rows.
 */
@DatabaseChange(
    name = "addColumn",
    description = "Adds a new column to an existing table",
    priority = ChangeMetaData.PRIORITY_DATABASE,
    appliesTo = "table")
public final class ColumnAddChange extends AddColumnChange {
  /** Liquibase warns about change classes that do not declare this method. */
  @Override
  public boolean supports(Database database) {
    return super.supports(database);
  }

  @Override
  protected Change[] createInverses() {
    Change[] inverses = super.createInverses();
    for (int i = 0; i < inverses.length; i++) {
      if (inverses[i] instanceof DropColumnChange builtIn) {
        DropColumnChange drop = new AlterTableDropChange();
        drop.setCatalogName(builtIn.getCatalogName());
        drop.setSchemaName(builtIn.getSchemaName());
        drop.setTableName(builtIn.getTableName());
        drop.setColumnName(builtIn.getColumnName());
        drop.setColumns(builtIn.getColumns());
        inverses[i] = drop;
      }
    }
    return inverses;
  }
}
