package dev.lockstep.liquibase;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import liquibase.database.Database;
import liquibase.datatype.core.IntType;
import liquibase.exception.Warnings;
import liquibase.sql.Sql;
import liquibase.sql.UnparsedSql;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.CreateTableGenerator;
import liquibase.statement.AutoIncrementConstraint;
import liquibase.statement.core.CreateTableStatement;

/**
 * Creates tables with working auto-increment keys. On SQLite, Liquibase ignores {@code startWith}
 * and declares the key as BIGINT, which SQLite does not auto-increment.
 */
public final class TableCreateGenerator extends CreateTableGenerator {
  /** Takes precedence over Liquibase's built-in generator. */
  @Override
  public int getPriority() {
    return PRIORITY_DATABASE;
  }

  @Override
  public boolean supports(CreateTableStatement statement, Database database) {
    return database instanceof LockstepDatabase;
  }

  @Override
  public Warnings warn(
      CreateTableStatement statement,
      Database database,
      SqlGeneratorChain<CreateTableStatement> chain) {
    Warnings warnings = super.warn(statement, database, chain);
    for (AutoIncrementConstraint counted : statement.getAutoIncrementConstraints()) {
      if (counted.getIncrementBy() != null && !counted.getIncrementBy().equals(BigInteger.ONE)) {
        warnings.addWarning(counted.getColumnName() + " counts by one: incrementBy is ignored");
      }
    }
    return warnings;
  }

  @Override
  public Sql[] generateSql(
      CreateTableStatement statement, Database database, SqlGeneratorChain chain) {
    List<Sql> starts = new ArrayList<>();
    for (AutoIncrementConstraint counted : statement.getAutoIncrementConstraints()) {
      // Declare the column as INTEGER so that it auto-increments. No range is lost, because
      // SQLite's INTEGER has 64 bits.
      statement
          .getColumnTypes()
          .computeIfPresent(
              counted.getColumnName(),
              (column, type) -> type.getName().endsWith("int") ? new IntType() : type);
      if (counted.getStartWith() != null && counted.getStartWith().compareTo(BigInteger.ONE) > 0) {
        starts.add(start(statement.getTableName(), counted.getStartWith()));
      }
    }
    List<Sql> sql = new ArrayList<>(List.of(super.generateSql(statement, database, chain)));
    sql.addAll(starts);
    return sql.toArray(Sql[]::new);
  }

  /** Returns the statement that initializes the table's AUTOINCREMENT counter. */
  private static Sql start(String table, BigInteger first) {
    String name = "'" + table.replace("'", "''") + "'";
    return new UnparsedSql(
        "INSERT INTO sqlite_sequence (name, seq) SELECT "
            + name
            + ", "
            + first.subtract(BigInteger.ONE)
            + " WHERE NOT EXISTS (SELECT 1 FROM sqlite_sequence WHERE name = "
            + name
            + ")");
  }
}
