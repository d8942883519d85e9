package dev.lockstep.liquibase;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import liquibase.change.AddColumnConfig;
import liquibase.database.Database;
import liquibase.sql.Sql;
import liquibase.sql.UnparsedSql;
import liquibase.sqlgenerator.SqlGeneratorFactory;
import liquibase.sqlgenerator.core.AddColumnGenerator;
import liquibase.statement.AutoIncrementConstraint;
import liquibase.statement.ColumnConstraint;
import liquibase.statement.ForeignKeyConstraint;
import liquibase.statement.core.AddColumnStatement;
import liquibase.statement.core.CreateIndexStatement;

/**
 * Adds a column with ALTER TABLE. Liquibase's SQLite generator copies the table instead, which
 * loses the column's default and the table's triggers, and breaks referencing foreign keys.
 */
public final class AlterTableAddGenerator extends AddColumnGenerator {
  /** Takes precedence over Liquibase's built-in generator. */
  @Override
  public int getPriority() {
    return PRIORITY_DATABASE + 1;
  }

  @Override
  public boolean supports(AddColumnStatement statement, Database database) {
    return database instanceof LockstepDatabase;
  }

  /** SQLite cannot add a column that numbers the rows, so it is added empty and then filled. */
  @Override
  protected Sql[] generateSingleColumn(AddColumnStatement statement, Database database) {
    if (!statement.isAutoIncrement() || !LockstepDatabase.isConnected(database)) {
      return super.generateSingleColumn(statement, database);
    }
    List<Sql> sql = new ArrayList<>();
    numberedColumn(statement)
        .forEach(text -> sql.add(new UnparsedSql(text, getAffectedColumn(statement))));
    addUniqueConstraintStatements(statement, database, sql);
    addForeignKeyStatements(statement, database, sql);
    return sql.toArray(Sql[]::new);
  }

  private static List<String> numberedColumn(AddColumnStatement statement) {
    AutoIncrementConstraint counter = statement.getAutoIncrementConstraint();
    BigInteger start = Objects.requireNonNullElse(counter.getStartWith(), BigInteger.ONE);
    BigInteger increment = Objects.requireNonNullElse(counter.getIncrementBy(), BigInteger.ONE);
    String table = SqlTokens.quoted(statement.getTableName());
    String column = SqlTokens.quoted(statement.getColumnName());
    boolean isIdentity =
        statement.isPrimaryKey()
            && start.equals(BigInteger.ONE)
            && increment.equals(BigInteger.ONE);
    List<String> sql = new ArrayList<>();
    sql.add("ALTER TABLE %s ADD %s %s".formatted(table, column, isIdentity ? "INTEGER" : "BIGINT"));
    sql.add(
        """
        UPDATE %1$s SET %2$s = %3$s + %4$s * (numbered.n - 1)
        FROM (SELECT rowid AS id, row_number() OVER (ORDER BY rowid) AS n FROM %1$s) AS numbered
        WHERE numbered.id = %1$s.rowid
        """
            .formatted(table, column, start, increment));
    if (statement.isPrimaryKey()) {
      sql.add(
          "ALTER TABLE %s ADD PRIMARY KEY (%s%s)"
              .formatted(table, column, isIdentity ? " AUTOINCREMENT" : ""));
    }
    if (!isIdentity) {
      sql.addAll(
          AutoIncrementGenerator.sequence(
              statement.getTableName(), statement.getColumnName(), start, increment));
    }
    return sql;
  }

  @Override
  protected String generateSingleColumnSQL(AddColumnStatement statement, Database database) {
    StringBuilder sql = new StringBuilder(super.generateSingleColumnSQL(statement, database));
    for (ColumnConstraint constraint : statement.getConstraints()) {
      if (constraint instanceof ForeignKeyConstraint key
          && !addsKeyAfterwards(statement, database)) {
        sql.append(foreignKey(key, "", database));
      }
    }
    return sql.toString();
  }

  /** SQLite cannot add a column with a foreign key unless its values are NULL. */
  private static boolean addsKeyAfterwards(AddColumnStatement statement, Database database) {
    return LockstepDatabase.isConnected(database)
        && (statement.getDefaultValue() != null || statement.isAutoIncrement());
  }

  private static String foreignKey(
      ForeignKeyConstraint key, String columnsClause, Database database) {
    StringBuilder sql = new StringBuilder();
    if (key.getForeignKeyName() != null) {
      sql.append(" CONSTRAINT ").append(database.escapeConstraintName(key.getForeignKeyName()));
    }
    sql.append(columnsClause).append(" REFERENCES ");
    if (key.getReferences() != null) {
      sql.append(key.getReferences());
    } else {
      sql.append(database.escapeTableName(null, null, key.getReferencedTableName()))
          .append('(')
          .append(database.escapeColumnNameList(key.getReferencedColumnNames()))
          .append(')');
    }
    if (key.isDeleteCascade()) {
      sql.append(" ON DELETE CASCADE");
    }
    if (key.isInitiallyDeferred()) {
      sql.append(" DEFERRABLE INITIALLY DEFERRED");
    }
    return sql.toString();
  }

  /** Adds a foreign key that cannot be part of the column definition. */
  @Override
  protected void addForeignKeyStatements(
      AddColumnStatement statement, Database database, List<Sql> returnSql) {
    for (ColumnConstraint constraint : statement.getConstraints()) {
      if (constraint instanceof ForeignKeyConstraint key
          && addsKeyAfterwards(statement, database)) {
        String columns = " FOREIGN KEY (" + SqlTokens.quoted(statement.getColumnName()) + ")";
        returnSql.add(
            new UnparsedSql(
                generateSingleColumBaseSQL(statement, database)
                    + " ADD"
                    + foreignKey(key, columns, database)));
      }
    }
  }

  /** Creates a unique index, because SQLite cannot add a unique constraint to a table. */
  @Override
  protected void addUniqueConstraintStatements(
      AddColumnStatement statement, Database database, List<Sql> returnSql) {
    if (statement.isUnique()) {
      String name = statement.getUniqueStatementName();
      AddColumnConfig column = new AddColumnConfig();
      column.setName(statement.getColumnName());
      CreateIndexStatement index =
          new CreateIndexStatement(
              name == null
                  ? statement.getTableName() + "_" + statement.getColumnName() + "_unique"
                  : name,
              statement.getCatalogName(),
              statement.getSchemaName(),
              statement.getTableName(),
              true,
              null,
              column);
      returnSql.addAll(List.of(SqlGeneratorFactory.getInstance().generateSql(index, database)));
    }
  }
}
