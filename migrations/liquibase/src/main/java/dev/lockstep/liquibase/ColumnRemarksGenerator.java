package dev.lockstep.liquibase;

import java.util.List;
import liquibase.database.Database;
import liquibase.statement.core.SetColumnRemarksStatement;
import liquibase.structure.core.Column;

/** Stores the remarks on a column as its comment. Plain SQLite has no comments, and gets no SQL. */
public final class ColumnRemarksGenerator extends LockstepGenerator<SetColumnRemarksStatement> {
  @Override
  List<String> sql(SetColumnRemarksStatement statement, Database database) {
    return List.of(
        "COMMENT ON COLUMN "
            + database.escapeTableName(null, null, statement.getTableName())
            + "."
            + database.escapeObjectName(statement.getColumnName(), Column.class)
            + " IS "
            + (statement.getRemarks() == null
                ? "NULL"
                : SqlTokens.literal(statement.getRemarks())));
  }
}
