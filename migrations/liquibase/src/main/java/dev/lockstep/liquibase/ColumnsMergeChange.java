package dev.lockstep.liquibase;

import liquibase.change.ChangeMetaData;
import liquibase.change.DatabaseChange;
import liquibase.change.core.MergeColumnChange;
import liquibase.database.Database;
import liquibase.statement.DatabaseFunction;
import liquibase.statement.SqlStatement;
import liquibase.statement.core.AddColumnStatement;
import liquibase.statement.core.DropColumnStatement;
import liquibase.statement.core.UpdateStatement;
import liquibase.structure.core.Column;

/**
 * Merges columns with ALTER TABLE. On SQLite, Liquibase copies the table and thereby deletes child
 * rows.
 */
@DatabaseChange(
    name = "mergeColumns",
    description = "Concatenates the values of two columns into a new column",
    priority = ChangeMetaData.PRIORITY_DATABASE)
public final class ColumnsMergeChange extends MergeColumnChange {
  /** Liquibase warns about change classes that do not declare this method. */
  @Override
  public boolean supports(Database database) {
    return super.supports(database);
  }

  @Override
  public SqlStatement[] generateStatements(Database database) {
    if (!LockstepDatabase.isConnected(database)) {
      return super.generateStatements(database);
    }

    String merged =
        database.getConcatSql(
            database.escapeObjectName(getColumn1Name(), Column.class),
            // As for other databases, the change log has to double any quote in the separator.
            "'" + getJoinString() + "'",
            database.escapeObjectName(getColumn2Name(), Column.class));
    return new SqlStatement[] {
      new AddColumnStatement(
          null, null, getTableName(), getFinalColumnName(), getFinalColumnType(), null),
      new UpdateStatement(null, null, getTableName())
          .addNewColumnValue(getFinalColumnName(), new DatabaseFunction("(" + merged + ")")),
      new DropColumnStatement(null, null, getTableName(), getColumn1Name()),
      new DropColumnStatement(null, null, getTableName(), getColumn2Name())
    };
  }
}
