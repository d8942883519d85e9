package dev.lockstep.liquibase;

import liquibase.database.Database;
import liquibase.exception.ValidationErrors;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.AddPrimaryKeyGenerator;
import liquibase.statement.core.AddPrimaryKeyStatement;

/**
 * Generates the SQL to add a primary key to an existing table. Lockstep supports this change; plain
 * SQLite does not.
 */
public final class PrimaryKeyAddGenerator extends AddPrimaryKeyGenerator {
  /** Takes precedence over Liquibase's built-in generator. */
  @Override
  public int getPriority() {
    return PRIORITY_DATABASE;
  }

  @Override
  public boolean supports(AddPrimaryKeyStatement statement, Database database) {
    return database instanceof LockstepDatabase;
  }

  @Override
  public ValidationErrors validate(
      AddPrimaryKeyStatement statement, Database database, SqlGeneratorChain chain) {
    return LockstepDatabase.requireConnected(
        database, super.validate(statement, database, chain), "add a primary key");
  }
}
