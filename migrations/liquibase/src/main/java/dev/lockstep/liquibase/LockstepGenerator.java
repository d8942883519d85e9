package dev.lockstep.liquibase;

import java.util.List;
import liquibase.database.Database;
import liquibase.exception.ValidationErrors;
import liquibase.sql.Sql;
import liquibase.sql.UnparsedSql;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.AbstractSqlGenerator;
import liquibase.statement.SqlStatement;

/**
 * Generates SQL for Lockstep, and leaves plain SQLite to Liquibase's own generator. Liquibase
 * caches generators by the database's short name, so {@link #supports} cannot tell the two apart.
 */
abstract class LockstepGenerator<T extends SqlStatement> extends AbstractSqlGenerator<T> {
  /** Returns the SQL for Lockstep. Must change nothing: Liquibase also calls it for its log. */
  abstract List<String> sql(T statement, Database database);

  /** Takes precedence over Liquibase's generators for SQLite. */
  @Override
  public int getPriority() {
    return PRIORITY_DATABASE + 1;
  }

  @Override
  public boolean supports(T statement, Database database) {
    return database instanceof LockstepDatabase;
  }

  @Override
  public ValidationErrors validate(T statement, Database database, SqlGeneratorChain<T> chain) {
    return chain.validate(statement, database);
  }

  @Override
  public Sql[] generateSql(T statement, Database database, SqlGeneratorChain<T> chain) {
    return LockstepDatabase.isConnected(database)
        ? sql(statement, database).stream().map(UnparsedSql::new).toArray(Sql[]::new)
        : chain.generateSql(statement, database);
  }
}
