package dev.lockstep.liquibase;

import liquibase.database.Database;
import liquibase.datatype.DataTypeFactory;
import liquibase.exception.ValidationErrors;
import liquibase.sql.Sql;
import liquibase.sql.UnparsedSql;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.ModifyDataTypeGenerator;
import liquibase.statement.core.ModifyDataTypeStatement;

/**
 * Generates the SQL to change a column's type. Lockstep supports this change; plain SQLite does
 * not.
 */
public final class DataTypeModifyGenerator extends ModifyDataTypeGenerator {
  /** Takes precedence over Liquibase's built-in generator. */
  @Override
  public int getPriority() {
    return PRIORITY_DATABASE;
  }

  @Override
  public boolean supports(ModifyDataTypeStatement statement, Database database) {
    return database instanceof LockstepDatabase;
  }

  @Override
  public ValidationErrors validate(
      ModifyDataTypeStatement statement, Database database, SqlGeneratorChain chain) {
    return LockstepDatabase.requireConnected(
        database, super.validate(statement, database, chain), "change the type of a column");
  }

  @Override
  public Sql[] generateSql(
      ModifyDataTypeStatement statement, Database database, SqlGeneratorChain chain) {
    new Timestamps(database, statement.getTableName())
        .checkTypeChange(statement.getColumnName(), statement.getNewDataType());
    return new Sql[] {
      new UnparsedSql(
          LockstepDatabase.alterColumn(
                  database, statement.getTableName(), statement.getColumnName())
              + " TYPE "
              + DataTypeFactory.getInstance()
                  .fromDescription(statement.getNewDataType(), database)
                  .toDatabaseDataType(database),
          getAffectedTable(statement))
    };
  }
}
