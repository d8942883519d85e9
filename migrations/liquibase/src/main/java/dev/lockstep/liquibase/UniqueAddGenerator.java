package dev.lockstep.liquibase;

import liquibase.database.Database;
import liquibase.exception.ValidationErrors;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.AddUniqueConstraintGenerator;
import liquibase.statement.core.AddUniqueConstraintStatement;

/** Adds a unique constraint, which Lockstep turns into an index and plain SQLite rejects. */
public final class UniqueAddGenerator extends AddUniqueConstraintGenerator {
  /** Takes precedence over Liquibase's built-in generator. */
  @Override
  public int getPriority() {
    return PRIORITY_DATABASE;
  }

  @Override
  public boolean supports(AddUniqueConstraintStatement statement, Database database) {
    return database instanceof LockstepDatabase;
  }

  @Override
  public ValidationErrors validate(
      AddUniqueConstraintStatement statement,
      Database database,
      SqlGeneratorChain<AddUniqueConstraintStatement> chain) {
    return LockstepDatabase.requireConnected(
        database, super.validate(statement, database, chain), "add a unique constraint");
  }
}
