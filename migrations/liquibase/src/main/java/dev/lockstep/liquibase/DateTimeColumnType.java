package dev.lockstep.liquibase;

import liquibase.database.Database;
import liquibase.datatype.DataTypeInfo;
import liquibase.datatype.DatabaseDataType;
import liquibase.datatype.LiquibaseDataType;
import liquibase.datatype.core.DateTimeType;

/**
 * Maps Liquibase's {@code datetime} type to DATETIME. For SQLite, Liquibase would use TEXT, for
 * which the driver returns strings.
 */
@DataTypeInfo(
    name = "datetime",
    aliases = {"java.sql.Types.DATETIME", "java.util.Date", "smalldatetime", "datetime2"},
    minParameters = 0,
    maxParameters = 1,
    priority = LiquibaseDataType.PRIORITY_DATABASE)
public final class DateTimeColumnType extends DateTimeType {
  @Override
  public boolean supports(Database database) {
    return LockstepDatabase.isConnected(database);
  }

  @Override
  public DatabaseDataType toDatabaseDataType(Database database) {
    return Timestamps.withPrecision("DATETIME", getParameters());
  }
}
