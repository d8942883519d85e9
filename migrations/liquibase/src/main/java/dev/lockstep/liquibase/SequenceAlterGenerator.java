package dev.lockstep.liquibase;

import java.math.BigInteger;
import liquibase.database.Database;
import liquibase.exception.ValidationErrors;
import liquibase.sql.Sql;
import liquibase.sql.UnparsedSql;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.AlterSequenceGenerator;
import liquibase.statement.core.AlterSequenceStatement;

/**
 * Alters a sequence created by {@link SequenceCreateGenerator}. On SQLite, Liquibase would do
 * nothing and still report success.
 */
public final class SequenceAlterGenerator extends AlterSequenceGenerator {
  /** Takes precedence over Liquibase's built-in generator. */
  @Override
  public int getPriority() {
    return PRIORITY_DATABASE;
  }

  @Override
  public boolean supports(AlterSequenceStatement statement, Database database) {
    return database instanceof LockstepDatabase;
  }

  @Override
  public ValidationErrors validate(
      AlterSequenceStatement statement, Database database, SqlGeneratorChain chain) {
    return SequenceCreateGenerator.validate(
        statement.getSequenceName(),
        statement.getIncrementBy(),
        statement.getMaxValue(),
        statement.getCycle());
  }

  /**
   * Returns the SQL that sets the sequence's increment, which is the only option that Lockstep
   * stores. If the change specifies no increment, the SQL only checks that the sequence exists.
   */
  @Override
  public Sql[] generateSql(
      AlterSequenceStatement statement, Database database, SqlGeneratorChain chain) {
    String table = database.escapeTableName(null, null, statement.getSequenceName());
    BigInteger increment = statement.getIncrementBy();
    String changes = increment == null ? "next_val = next_val" : "increment_by = " + increment;
    return new Sql[] {
      new UnparsedSql("UPDATE " + table + " SET " + changes, getAffectedSequence(statement))
    };
  }
}
