package dev.lockstep.liquibase;

import liquibase.database.Database;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.sql.Sql;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.AddDefaultValueGenerator;
import liquibase.sqlgenerator.core.AddDefaultValueGeneratorSQLite;
import liquibase.statement.SequenceNextValueFunction;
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
    if (!LockstepDatabase.isConnected(database)) {
      return new AddDefaultValueGeneratorSQLite().generateSql(statement, database, chain);
    }
    String table = statement.getTableName();
    String column = statement.getColumnName();
    if (statement.getDefaultValue() instanceof SequenceNextValueFunction
        && new StoredSchema(database).isRowid(table, column)) {
      throw new UnexpectedLiquibaseException(
          table
              + "."
              + column
              + " is an INTEGER PRIMARY KEY, which would ignore the sequence; create it as BIGINT");
    }
    Object value = new Timestamps(database, table).forLiteral(column, statement.getDefaultValue());
    return super.generateSql(
        new AddDefaultValueStatement(
            statement.getCatalogName(),
            statement.getSchemaName(),
            table,
            column,
            statement.getColumnDataType(),
            value),
        database,
        chain);
  }
}
