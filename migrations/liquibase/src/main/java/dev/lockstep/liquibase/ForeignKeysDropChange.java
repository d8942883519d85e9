package dev.lockstep.liquibase;

import liquibase.change.ChangeMetaData;
import liquibase.change.DatabaseChange;
import liquibase.change.core.DropAllForeignKeyConstraintsChange;
import liquibase.database.Database;
import liquibase.statement.SqlStatement;
import liquibase.statement.core.DropForeignKeyConstraintStatement;

/**
 * Drops all foreign keys of a table. Liquibase would use the driver's names, but those of unnamed
 * keys are numbered, and change with each drop.
 */
@DatabaseChange(
    name = "dropAllForeignKeyConstraints",
    description = "Drops all foreign key constraints on a table",
    priority = ChangeMetaData.PRIORITY_DATABASE,
    appliesTo = "table")
public final class ForeignKeysDropChange extends DropAllForeignKeyConstraintsChange {
  /** Liquibase warns about change classes that do not declare this method. */
  @Override
  public boolean supports(Database database) {
    return super.supports(database);
  }

  @Override
  public SqlStatement[] generateStatements(Database database) {
    if (!LockstepDatabase.isConnected(database)) {
      return super.generateStatements(database);
    }

    return new StoredSchema(database)
        .constraints(getBaseTableName(), TableConstraint.Kind.FOREIGN_KEY).stream()
            .map(key -> new DropForeignKeyConstraintStatement(null, null, key.table(), key.name()))
            .toArray(SqlStatement[]::new);
  }
}
