package dev.lockstep.liquibase;

import liquibase.change.Change;
import liquibase.change.ChangeMetaData;
import liquibase.change.DatabaseChange;
import liquibase.change.core.AddPrimaryKeyChange;
import liquibase.change.core.DropPrimaryKeyChange;
import liquibase.database.Database;

/**
 * Rolls {@code addPrimaryKey} back with {@link PrimaryKeyDropChange}. Liquibase would use its own
 * change, which copies the table and thereby deletes child rows.
 */
@DatabaseChange(
    name = "addPrimaryKey",
    description = "Adds a primary key out of existing columns",
    priority = ChangeMetaData.PRIORITY_DATABASE,
    appliesTo = "column")
public final class PrimaryKeyAddChange extends AddPrimaryKeyChange {
  /** Liquibase warns about change classes that do not declare this method. */
  @Override
  public boolean supports(Database database) {
    return super.supports(database);
  }

  @Override
  protected Change[] createInverses() {
    DropPrimaryKeyChange builtIn = (DropPrimaryKeyChange) super.createInverses()[0];
    DropPrimaryKeyChange drop = new PrimaryKeyDropChange();
    drop.setCatalogName(builtIn.getCatalogName());
    drop.setSchemaName(builtIn.getSchemaName());
    drop.setTableName(builtIn.getTableName());
    drop.setConstraintName(builtIn.getConstraintName());
    drop.setDropIndex(builtIn.getDropIndex());
    return new Change[] {drop};
  }
}
