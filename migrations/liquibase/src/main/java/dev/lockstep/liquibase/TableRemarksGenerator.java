package dev.lockstep.liquibase;

import java.util.List;
import liquibase.database.Database;
import liquibase.statement.core.SetTableRemarksStatement;

/** Stores the remarks on a table as its comment. Plain SQLite has no comments, and gets no SQL. */
public final class TableRemarksGenerator extends LockstepGenerator<SetTableRemarksStatement> {
  @Override
  List<String> sql(SetTableRemarksStatement statement, Database database) {
    return List.of(
        "COMMENT ON TABLE "
            + database.escapeTableName(null, null, statement.getTableName())
            + " IS "
            + (statement.getRemarks() == null
                ? "NULL"
                : SqlTokens.literal(statement.getRemarks())));
  }
}
