package dev.lockstep.liquibase;

import java.util.ArrayList;
import java.util.List;
import liquibase.change.ChangeMetaData;
import liquibase.change.DatabaseChange;
import liquibase.change.core.AddLookupTableChange;
import liquibase.database.Database;
import liquibase.statement.SqlStatement;
import liquibase.statement.core.RawParameterizedSqlStatement;

/**
 * Gives a lookup table the type of the existing column. Liquibase uses CREATE TABLE AS, for which
 * SQLite declares only an affinity, such as NUM for a timestamp.
 */
@DatabaseChange(
    name = "addLookupTable",
    description = "Creates a lookup table of a column's values, and a foreign key to it",
    priority = ChangeMetaData.PRIORITY_DATABASE,
    appliesTo = "column")
public final class LookupTableAddChange extends AddLookupTableChange {
  /** Liquibase warns about change classes that do not declare this method. */
  @Override
  public boolean supports(Database database) {
    return super.supports(database);
  }

  @Override
  public SqlStatement[] generateStatements(Database database) {
    List<SqlStatement> statements = new ArrayList<>(List.of(super.generateStatements(database)));
    // Liquibase also calls this method to probe a change without attributes.
    if (LockstepDatabase.isConnected(database) && getExistingColumnName() != null) {
      String type =
          new StoredSchema(database)
              .columnTypes(getExistingTableName())
              .get(getExistingColumnName());
      if (type != null && !type.isEmpty()) {
        statements.add(
            1,
            new RawParameterizedSqlStatement(
                LockstepDatabase.alterColumn(database, getNewTableName(), getNewColumnName())
                    + " TYPE "
                    + type));
      }
    }
    return statements.toArray(SqlStatement[]::new);
  }
}
