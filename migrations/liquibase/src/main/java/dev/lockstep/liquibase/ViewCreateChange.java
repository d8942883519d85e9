package dev.lockstep.liquibase;

import liquibase.change.ChangeMetaData;
import liquibase.change.DatabaseChange;
import liquibase.change.core.CreateViewChange;
import liquibase.database.Database;
import liquibase.statement.SqlStatement;
import liquibase.statement.core.DropViewStatement;

/**
 * Lets {@code replaceIfExists} create a new view. On SQLite, Liquibase requires that the view
 * exists.
 */
@DatabaseChange(
    name = "createView",
    description = "Create a new database view",
    priority = ChangeMetaData.PRIORITY_DATABASE)
public final class ViewCreateChange extends CreateViewChange {
  /** Liquibase warns about change classes that do not declare this method. */
  @Override
  public boolean supports(Database database) {
    return super.supports(database);
  }

  @Override
  public SqlStatement[] generateStatements(Database database) {

    SqlStatement[] statements = super.generateStatements(database);
    if (database instanceof LockstepDatabase && statements[0] instanceof DropViewStatement) {
      statements[0] = new DropViewStatement(getCatalogName(), getSchemaName(), getViewName(), true);
    }
    return statements;
  }
}
