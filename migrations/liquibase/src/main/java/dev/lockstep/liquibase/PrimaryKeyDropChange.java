package dev.lockstep.liquibase;

import liquibase.change.ChangeMetaData;
import liquibase.change.DatabaseChange;
import liquibase.change.core.DropPrimaryKeyChange;
import liquibase.database.Database;
import liquibase.statement.SqlStatement;
import liquibase.statement.core.DropPrimaryKeyStatement;

/**
 * Drops a primary key by ALTER TABLE. On SQLite, Liquibase copies the table instead, which loses
 * its triggers and breaks the foreign keys that refer to it.
 */
@DatabaseChange(
    name = "dropPrimaryKey",
    description = "Drops an existing primary key",
    priority = ChangeMetaData.PRIORITY_DATABASE,
    appliesTo = "primaryKey")
public final class PrimaryKeyDropChange extends DropPrimaryKeyChange {
  /**
   * Delegates to the superclass. Overridden only because Liquibase warns about change classes that
   * do not declare this method.
   */
  @Override
  public boolean supports(Database database) {
    return super.supports(database);
  }

  @Override
  public boolean generateStatementsVolatile(Database database) {
    return !LockstepDatabase.isConnected(database) && super.generateStatementsVolatile(database);
  }

  @Override
  public SqlStatement[] generateStatements(Database database) {
    return LockstepDatabase.isConnected(database)
        ? new SqlStatement[] {
          new DropPrimaryKeyStatement(
              getCatalogName(), getSchemaName(), getTableName(), getConstraintName())
        }
        : super.generateStatements(database);
  }
}
