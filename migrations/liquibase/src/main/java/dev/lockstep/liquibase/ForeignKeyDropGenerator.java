package dev.lockstep.liquibase;

import liquibase.database.Database;
import liquibase.exception.ValidationErrors;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.DropForeignKeyConstraintGenerator;
import liquibase.statement.core.DropForeignKeyConstraintStatement;

/**
 * Generates the SQL to drop a foreign key. Lockstep supports this change; plain SQLite does not.
 */
public final class ForeignKeyDropGenerator extends DropForeignKeyConstraintGenerator {
  /** Takes precedence over Liquibase's built-in generator. */
  @Override
  public int getPriority() {
    return PRIORITY_DATABASE;
  }

  @Override
  public boolean supports(DropForeignKeyConstraintStatement statement, Database database) {
    return database instanceof LockstepDatabase;
  }

  @Override
  public ValidationErrors validate(
      DropForeignKeyConstraintStatement statement, Database database, SqlGeneratorChain chain) {
    return LockstepDatabase.requireConnected(
        database, super.validate(statement, database, chain), "drop a foreign key");
  }
}
