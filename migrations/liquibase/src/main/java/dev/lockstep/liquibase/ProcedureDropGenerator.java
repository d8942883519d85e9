package dev.lockstep.liquibase;

import liquibase.database.Database;
import liquibase.sqlgenerator.core.DropProcedureGenerator;
import liquibase.statement.core.DropProcedureStatement;

/** Drops a procedure. Liquibase has no generator for SQLite. */
public final class ProcedureDropGenerator extends DropProcedureGenerator {
  @Override
  public boolean supports(DropProcedureStatement statement, Database database) {
    return database instanceof LockstepDatabase;
  }
}
