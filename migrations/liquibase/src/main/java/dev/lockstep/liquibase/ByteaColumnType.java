package dev.lockstep.liquibase;

import liquibase.database.Database;
import liquibase.datatype.DataTypeInfo;
import liquibase.datatype.DatabaseDataType;
import liquibase.datatype.LiquibaseDataType;
import liquibase.datatype.core.BlobType;

/** Declares {@code bytea} columns as BYTEA in the standard mode, where Liquibase would use BLOB. */
@DataTypeInfo(
    name = "bytea",
    minParameters = 0,
    maxParameters = 0,
    priority = LiquibaseDataType.PRIORITY_DATABASE)
public final class ByteaColumnType extends BlobType {
  @Override
  public boolean supports(Database database) {
    return LockstepDatabase.isConnected(database);
  }

  @Override
  public DatabaseDataType toDatabaseDataType(Database database) {
    return supports(database) && new StoredSchema(database).isInStandardMode()
        ? new DatabaseDataType("BYTEA")
        : super.toDatabaseDataType(database);
  }
}
