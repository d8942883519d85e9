package dev.lockstep.liquibase;

import liquibase.database.Database;
import liquibase.sql.Sql;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.AddDefaultValueGenerator;
import liquibase.sqlgenerator.core.AddDefaultValueGeneratorSQLite;
import liquibase.statement.core.AddDefaultValueStatement;

/**
 * Gives a column a default by ALTER TABLE. What Liquibase has for SQLite copies the table instead,
 * whereby its triggers are lost, and foreign keys of other tables point to a table that is gone.
 */
public final class DefaultAddGenerator extends AddDefaultValueGenerator {
  /** Before Liquibase's own for SQLite. */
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
