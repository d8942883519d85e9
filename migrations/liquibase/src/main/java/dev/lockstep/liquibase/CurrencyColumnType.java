package dev.lockstep.liquibase;

import liquibase.database.Database;
import liquibase.datatype.DataTypeInfo;
import liquibase.datatype.DatabaseDataType;
import liquibase.datatype.LiquibaseDataType;
import liquibase.datatype.core.CurrencyType;

/**
 * Declares {@code currency} columns as DECIMAL in the standard mode. For SQLite, Liquibase uses
 * REAL, which is not exact.
 */
@DataTypeInfo(
    name = "currency",
    aliases = {"money", "smallmoney"},
    minParameters = 0,
    maxParameters = 0,
    priority = LiquibaseDataType.PRIORITY_DATABASE)
public final class CurrencyColumnType extends CurrencyType {
  @Override
  public boolean supports(Database database) {
    return LockstepDatabase.isConnected(database);
  }

  @Override
  public DatabaseDataType toDatabaseDataType(Database database) {
    return supports(database) && new StoredSchema(database).isInStandardMode()
        ? new DatabaseDataType("DECIMAL")
        : super.toDatabaseDataType(database);
  }
}
