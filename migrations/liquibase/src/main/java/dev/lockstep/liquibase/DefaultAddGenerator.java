package dev.lockstep.liquibase;

import liquibase.database.Database;
import liquibase.sql.Sql;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.AddDefaultValueGenerator;
import liquibase.sqlgenerator.core.AddDefaultValueGeneratorSQLite;
import liquibase.statement.core.AddDefaultValueStatement;

/**
 * Sets a column default with ALTER TABLE. Liquibase's SQLite generator copies the table instead,
 * which loses its triggers and breaks referencing foreign keys.
 */
public final class DefaultAddGenerator extends AddDefaultValueGenerator {
  /** Takes precedence over Liquibase's built-in generator. */
  @Override
  public int getPriority() {
    return PRIORITY_DATABASE + 1;
  }

  @Override
  public boolean supports(AddDefaultValueStatement statement, Database database) {
    return database instanceof LockstepDatabase;
  }

  @Override
  public Sql[] generateSql(
      AddDefaultValueStatement statement, Database database, SqlGeneratorChain chain) {
    return LockstepDatabase.isConnected(database)
        ? super.generateSql(statement, database, chain)
        : new AddDefaultValueGeneratorSQLite().generateSql(statement, database, chain);
  }
}
