package dev.lockstep.liquibase;

import liquibase.database.Database;
import liquibase.datatype.DataTypeInfo;
import liquibase.datatype.DatabaseDataType;
import liquibase.datatype.LiquibaseDataType;
import liquibase.datatype.core.UUIDType;

/**
 * Declares {@code uuid} columns as UUID in the standard mode. For SQLite, Liquibase uses TEXT,
 * which is neither checked nor normalized.
 */
@DataTypeInfo(
    name = "uuid",
    aliases = {"uniqueidentifier", "java.util.UUID"},
    minParameters = 0,
    maxParameters = 0,
    priority = LiquibaseDataType.PRIORITY_DATABASE)
public final class UuidColumnType extends UUIDType {
  @Override
  public boolean supports(Database database) {
    return LockstepDatabase.isConnected(database);
  }

  @Override
  public DatabaseDataType toDatabaseDataType(Database database) {
    return supports(database) && new StoredSchema(database).isInStandardMode()
        ? new DatabaseDataType("UUID")
        : super.toDatabaseDataType(database);
  }
}
