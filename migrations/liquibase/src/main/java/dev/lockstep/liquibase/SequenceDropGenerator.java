package dev.lockstep.liquibase;

import liquibase.database.Database;
import liquibase.sql.Sql;
import liquibase.sql.UnparsedSql;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.DropSequenceGenerator;
import liquibase.statement.core.DropSequenceStatement;

/** Drops a sequence created by {@link SequenceCreateGenerator}. */
public final class SequenceDropGenerator extends DropSequenceGenerator {
  /** Takes precedence over Liquibase's built-in generator. */
  @Override
  public int getPriority() {
    return PRIORITY_DATABASE;
  }

  @Override
  public boolean supports(DropSequenceStatement statement, Database database) {
    return database instanceof LockstepDatabase;
  }

  @Override
  public Sql[] generateSql(
      DropSequenceStatement statement, Database database, SqlGeneratorChain chain) {
    String table = database.escapeTableName(null, null, statement.getSequenceName());
    // DROP SEQUENCE refuses a table that is no sequence.
    String drop = LockstepDatabase.isConnected(database) ? "DROP SEQUENCE " : "DROP TABLE ";
    return new Sql[] {new UnparsedSql(drop + table, getAffectedSequence(statement))};
  }
}
