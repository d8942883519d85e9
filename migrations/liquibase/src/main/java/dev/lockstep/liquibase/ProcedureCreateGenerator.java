package dev.lockstep.liquibase;

import liquibase.database.Database;
import liquibase.sql.Sql;
import liquibase.sql.UnparsedSql;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.CreateProcedureGenerator;
import liquibase.statement.core.CreateProcedureStatement;

/** Runs a procedure's or function's text as it is. Liquibase has no generator for SQLite. */
public final class ProcedureCreateGenerator extends CreateProcedureGenerator {
  @Override
  public boolean supports(CreateProcedureStatement statement, Database database) {
    return database instanceof LockstepDatabase;
  }

  @Override
  public Sql[] generateSql(
      CreateProcedureStatement statement, Database database, SqlGeneratorChain chain) {
    return new Sql[] {new UnparsedSql(statement.getProcedureText())};
  }
}
