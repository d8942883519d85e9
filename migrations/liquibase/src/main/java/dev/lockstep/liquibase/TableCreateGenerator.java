package dev.lockstep.liquibase;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import liquibase.database.Database;
import liquibase.datatype.core.BigIntType;
import liquibase.datatype.core.IntType;
import liquibase.exception.Warnings;
import liquibase.sql.Sql;
import liquibase.sql.UnparsedSql;
import liquibase.sqlgenerator.SqlGeneratorChain;
import liquibase.sqlgenerator.core.CreateTableGenerator;
import liquibase.statement.AutoIncrementConstraint;
import liquibase.statement.ForeignKeyConstraint;
import liquibase.statement.PrimaryKeyConstraint;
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
    // In Liquibase 5, super.warn would reach a bridge method that calls this method again.
    Warnings warnings = chain.warn(statement, database);
    for (AutoIncrementConstraint counted : statement.getAutoIncrementConstraints()) {
      if (counted.getIncrementBy() != null
          && !counted.getIncrementBy().equals(BigInteger.ONE)
          && !needsSequence(counted, statement, database)) {
        warnings.addWarning(counted.getColumnName() + " counts by one: incrementBy is ignored");
      }
    }
    return warnings;
  }

  @Override
  public Sql[] generateSql(
      CreateTableStatement statement, Database database, SqlGeneratorChain chain) {
    List<AutoIncrementConstraint> sequenced =
        statement.getAutoIncrementConstraints().stream()
            .filter(counted -> needsSequence(counted, statement, database))
            .toList();
    // Hide these columns from Liquibase's generator, which would declare them AUTOINCREMENT.
    sequenced.forEach(statement.getAutoIncrementConstraints()::remove);
    List<Sql> sql;
    try {
      sql = create(statement, database, chain);
    } finally {
      statement.getAutoIncrementConstraints().addAll(sequenced);
    }
    String table = statement.getTableName();
    for (AutoIncrementConstraint counted : sequenced) {
      if (!statement.isIfNotExists() || new StoredSchema(database).columnTypes(table).isEmpty()) {
        AutoIncrementGenerator.sequence(
                table,
                counted.getColumnName(),
                Objects.requireNonNullElse(counted.getStartWith(), BigInteger.ONE),
                Objects.requireNonNullElse(counted.getIncrementBy(), BigInteger.ONE))
            .forEach(text -> sql.add(new UnparsedSql(text)));
      }
    }
    return sql.toArray(Sql[]::new);
  }

  /** SQLite numbers only a column that is the whole primary key. */
  private static boolean needsSequence(
      AutoIncrementConstraint counted, CreateTableStatement statement, Database database) {
    PrimaryKeyConstraint key = statement.getPrimaryKeyConstraint();
    return LockstepDatabase.isConnected(database)
        && (key == null || !key.getColumns().equals(List.of(counted.getColumnName())));
  }

  private List<Sql> create(
      CreateTableStatement statement, Database database, SqlGeneratorChain<?> chain) {
    keepDefaultOfKey(statement);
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
    if (statement.getForeignKeyConstraints().stream()
        .anyMatch(ForeignKeyConstraint::isInitiallyDeferred)) {
      // SQLite accepts these words in one order only.
      String create =
          sql.get(0)
              .toSql()
              .replaceAll(
                  "(?<!DEFERRABLE) INITIALLY DEFERRED( DEFERRABLE)?",
                  " DEFERRABLE INITIALLY DEFERRED");
      sql.set(0, new UnparsedSql(create, getAffectedTable(statement)));
    }
    sql.addAll(starts);
    return sql;
  }

  /** Returns the statement that initializes the table's AUTOINCREMENT counter. */
  static Sql start(String table, BigInteger first) {
    String name = SqlTokens.literal(table);
    return new UnparsedSql(
        "INSERT INTO sqlite_sequence (name, seq) SELECT "
            + name
            + ", "
            + first.subtract(BigInteger.ONE)
            + " WHERE NOT EXISTS (SELECT 1 FROM sqlite_sequence WHERE name = "
            + name
            + ")");
  }

  /**
   * Declares a key with a default as BIGINT: SQLite ignores the default of an INTEGER PRIMARY KEY.
   */
  private static void keepDefaultOfKey(CreateTableStatement statement) {
    PrimaryKeyConstraint key = statement.getPrimaryKeyConstraint();
    if (key != null && key.getColumns().size() == 1) {
      String column = key.getColumns().get(0);
      if (statement.getDefaultValue(column) != null
          && statement.getColumnTypes().get(column) instanceof IntType) {
        BigIntType type = new BigIntType();
        type.finishInitialization("BIGINT");
        statement.getColumnTypes().put(column, type);
      }
    }
  }
}
