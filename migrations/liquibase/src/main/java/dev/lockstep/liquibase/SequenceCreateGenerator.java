package dev.lockstep.liquibase;

import java.math.BigInteger;
import java.util.Objects;
import liquibase.database.Database;
import liquibase.exception.ValidationErrors;
import liquibase.sql.Sql;
import liquibase.sql.UnparsedSql;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.CreateSequenceGenerator;
import liquibase.statement.core.CreateSequenceStatement;

/**
 * Creates a sequence as a one-row table, as Lockstep's {@code CREATE SEQUENCE} does; the SQL also
 * works on plain SQLite. Without this generator, Liquibase would create nothing and still report
 * success.
 */
public final class SequenceCreateGenerator extends CreateSequenceGenerator {
  private static final BigInteger GREATEST = BigInteger.valueOf(Long.MAX_VALUE);

  /** Takes precedence over Liquibase's built-in generator. */
  @Override
  public int getPriority() {
    return PRIORITY_DATABASE;
  }

  @Override
  public boolean supports(CreateSequenceStatement statement, Database database) {
    return database instanceof LockstepDatabase;
  }

  @Override
  public ValidationErrors validate(
      CreateSequenceStatement statement, Database database, SqlGeneratorChain chain) {
    return validate(
        statement.getSequenceName(),
        statement.getIncrementBy(),
        statement.getMaxValue(),
        statement.getCycle());
  }

  /** Rejects unsupported sequence options. An argument is null if the change omits it. */
  static ValidationErrors validate(
      String name, BigInteger increment, BigInteger maximum, Boolean cycle) {
    ValidationErrors errors = new ValidationErrors();
    errors.checkRequiredField("sequenceName", name);
    if (BigInteger.ZERO.equals(increment)) {
      errors.addError("a sequence cannot count by 0: incrementBy");
    }
    if (Boolean.TRUE.equals(cycle)) {
      errors.addError("a sequence cannot begin again at its end: cycle");
    }
    if (maximum != null && maximum.compareTo(GREATEST) < 0) {
      errors.addError("a sequence cannot end before " + GREATEST + ": maxValue");
    }
    return errors;
  }

  @Override
  public Sql[] generateSql(
      CreateSequenceStatement statement, Database database, SqlGeneratorChain chain) {
    String table = database.escapeTableName(null, null, statement.getSequenceName());
    BigInteger increment = orOne(statement.getIncrementBy());
    BigInteger start =
        statement.getStartValue() != null
            ? statement.getStartValue()
            : Objects.requireNonNullElse(
                increment.signum() > 0 ? statement.getMinValue() : statement.getMaxValue(),
                BigInteger.valueOf(increment.signum()));
    return new Sql[] {
      new UnparsedSql(
          "CREATE TABLE " + table + " (next_val BIGINT NOT NULL, increment_by BIGINT NOT NULL)",
          getAffectedSequence(statement)),
      new UnparsedSql(
          "INSERT INTO " + table + " VALUES (" + start + ", " + increment + ")",
          getAffectedSequence(statement))
    };
  }

  private static BigInteger orOne(BigInteger number) {
    return number == null ? BigInteger.ONE : number;
  }
}
