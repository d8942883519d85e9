package dev.lockstep.liquibase;

import liquibase.database.Database;
import liquibase.exception.ValidationErrors;
import liquibase.sql.Sql;
import liquibase.sql.UnparsedSql;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.DropDefaultValueGenerator;
import liquibase.statement.core.DropDefaultValueStatement;

/**
 * Generates the SQL to drop a column's default. Lockstep supports this change; plain SQLite does
 * not.
 */
public final class DefaultDropGenerator extends DropDefaultValueGenerator {
  /** Takes precedence over Liquibase's built-in generator. */
  @Override
  public int getPriority() {
    return PRIORITY_DATABASE;
  }

  @Override
  public boolean supports(DropDefaultValueStatement statement, Database database) {
    return database instanceof LockstepDatabase;
  }

  @Override
  public ValidationErrors validate(
      DropDefaultValueStatement statement, Database database, SqlGeneratorChain chain) {
    return LockstepDatabase.requireConnected(
        database, super.validate(statement, database, chain), "drop a default");
  }

  @Override
  public Sql[] generateSql(
      DropDefaultValueStatement statement, Database database, SqlGeneratorChain chain) {
    return new Sql[] {
      new UnparsedSql(
          LockstepDatabase.alterColumn(
                  database, statement.getTableName(), statement.getColumnName())
              + " DROP DEFAULT",
          getAffectedColumn(statement))
    };
  }
}
