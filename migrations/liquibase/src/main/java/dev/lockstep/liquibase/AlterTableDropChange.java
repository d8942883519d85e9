package dev.lockstep.liquibase;

import liquibase.change.ChangeMetaData;
import liquibase.change.ColumnConfig;
import liquibase.change.DatabaseChange;
import liquibase.change.core.DropColumnChange;
import liquibase.database.Database;
import liquibase.exception.ValidationErrors;
import liquibase.statement.SqlStatement;
import liquibase.statement.core.DropColumnStatement;

/**
 * Drops columns with ALTER TABLE. On SQLite, Liquibase copies the table instead, which breaks
 * referencing foreign keys and fails to drop a column named by the {@code columnName} attribute.
 */
@DatabaseChange(
    name = "dropColumn",
    description = "Drop existing column(s).",
    priority = ChangeMetaData.PRIORITY_DATABASE,
    appliesTo = "column")
public final class AlterTableDropChange extends DropColumnChange {
  /** Supports the same databases as the built-in change that this class replaces. */
  @Override
  public boolean supports(Database database) {
    return super.supports(database);
  }

  @Override
  public boolean generateStatementsVolatile(Database database) {
    return !(database instanceof LockstepDatabase) && super.generateStatementsVolatile(database);
  }

  @Override
  public ValidationErrors validate(Database database) {
    if (!(database instanceof LockstepDatabase)) {
      return super.validate(database);
    }
    ValidationErrors errors = new ValidationErrors(this);
    errors.checkRequiredField("tableName", getTableName());
    if (getColumns().isEmpty()) {
      errors.checkRequiredField("columnName", getColumnName());
    }
    return errors;
  }

  @Override
  public SqlStatement[] generateStatements(Database database) {
    if (!(database instanceof LockstepDatabase)) {
      return super.generateStatements(database);
    }
    if (getColumns().isEmpty()) {
      return new SqlStatement[] {drop(getColumnName())};
    }
    return getColumns().stream()
        .map(ColumnConfig::getName)
        .map(this::drop)
        .toArray(SqlStatement[]::new);
  }

  private DropColumnStatement drop(String column) {
    return new DropColumnStatement(getCatalogName(), getSchemaName(), getTableName(), column);
  }
}
