package dev.lockstep.liquibase;

import java.util.List;
import liquibase.database.Database;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.statement.core.CopyRowsStatement;

/**
 * Refuses Liquibase's way of altering a SQLite table, which copies the table and thereby deletes
 * child rows. Only code that instantiates Liquibase's own change classes gets here.
 */
public final class TableCopyGenerator extends LockstepGenerator<CopyRowsStatement> {
  @Override
  List<String> sql(CopyRowsStatement statement, Database database) {
    throw new UnexpectedLiquibaseException(
        "copying table "
            + statement.getTargetTable()
            + " would lose its triggers and child rows; get the change from ChangeFactory, or use"
            + " ALTER TABLE");
  }
}
