package dev.lockstep.liquibase;

import liquibase.database.Database;
import liquibase.exception.ValidationErrors;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.DropUniqueConstraintGenerator;
import liquibase.statement.core.DropUniqueConstraintStatement;

/**
 * Generates the SQL to drop a unique constraint. Lockstep supports this change; plain SQLite does
 * not.
 */
public final class UniqueDropGenerator extends DropUniqueConstraintGenerator {
  /** Takes precedence over Liquibase's built-in generator. */
  @Override
  public int getPriority() {
    return PRIORITY_DATABASE;
  }

  @Override
  public boolean supports(DropUniqueConstraintStatement statement, Database database) {
    return database instanceof LockstepDatabase;
  }

  @Override
  public ValidationErrors validate(
      DropUniqueConstraintStatement statement, Database database, SqlGeneratorChain chain) {
    return LockstepDatabase.requireConnected(
        database, super.validate(statement, database, chain), "drop a unique constraint");
  }
}
