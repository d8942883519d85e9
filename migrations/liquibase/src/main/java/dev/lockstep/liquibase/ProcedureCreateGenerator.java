package dev.lockstep.liquibase;

import liquibase.database.Database;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.sql.Sql;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.CreateProcedureGenerator;
import liquibase.statement.core.CreateProcedureStatement;

/** Refuses stored procedures in plain words. Liquibase would report a missing generator. */
public final class ProcedureCreateGenerator extends CreateProcedureGenerator {
  @Override
  public boolean supports(CreateProcedureStatement statement, Database database) {
    return database instanceof LockstepDatabase;
  }

  @Override
  public Sql[] generateSql(
      CreateProcedureStatement statement, Database database, SqlGeneratorChain chain) {
    throw new UnexpectedLiquibaseException(
        "createProcedure is not supported: the database has no stored procedures");
  }
}
