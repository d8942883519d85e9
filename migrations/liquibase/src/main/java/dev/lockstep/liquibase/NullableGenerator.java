package dev.lockstep.liquibase;

import liquibase.database.Database;
import liquibase.exception.ValidationErrors;
import liquibase.sql.Sql;
import liquibase.sql.UnparsedSql;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.SetNullableGenerator;
import liquibase.statement.core.SetNullableStatement;

/** Adds or drops a column's NOT NULL constraint. */
public final class NullableGenerator extends SetNullableGenerator {
  /** Takes precedence over Liquibase's built-in generator. */
  @Override
  public int getPriority() {
    return PRIORITY_DATABASE;
  }

  @Override
  public boolean supports(SetNullableStatement statement, Database database) {
    return database instanceof LockstepDatabase;
  }

  @Override
  public ValidationErrors validate(
      SetNullableStatement statement, Database database, SqlGeneratorChain chain) {
    return LockstepDatabase.requireConnected(
        database, super.validate(statement, database, chain), "add NOT NULL");
  }

  @Override
  public Sql[] generateSql(
      SetNullableStatement statement, Database database, SqlGeneratorChain chain) {
    return new Sql[] {
      new UnparsedSql(
          LockstepDatabase.alterColumn(
                  database, statement.getTableName(), statement.getColumnName())
              + (statement.isNullable() ? " DROP NOT NULL" : " SET NOT NULL"),
          getAffectedColumn(statement))
    };
  }
}
