package dev.lockstep.liquibase;

import liquibase.database.Database;
import liquibase.datatype.DataTypeInfo;
import liquibase.datatype.DatabaseDataType;
import liquibase.datatype.LiquibaseDataType;
import liquibase.datatype.core.TimestampType;

/**
 * Declares timestamp columns as TIMESTAMP or TIMESTAMPTZ. For SQLite, Liquibase uses TEXT, so the
 * driver would return strings.
 */
@DataTypeInfo(
    name = "timestamp",
    aliases = {
      "java.sql.Types.TIMESTAMP",
      "java.sql.Types.TIMESTAMP_WITH_TIMEZONE",
      "java.sql.Timestamp",
      "timestamptz"
    },
    minParameters = 0,
    maxParameters = 1,
    priority = LiquibaseDataType.PRIORITY_DATABASE)
public final class TimestampColumnType extends TimestampType {
  @Override
  public boolean supports(Database database) {
    return LockstepDatabase.isConnected(database);
  }

  @Override
  public DatabaseDataType toDatabaseDataType(Database database) {
    return Timestamps.withPrecision(isZoned() ? "TIMESTAMPTZ" : "TIMESTAMP", getParameters());
  }

  @Override
  public String objectToSql(Object value, Database database) {
    return isZoned() && Timestamps.isMoment(value)
        ? Timestamps.instantLiteral(value, database)
        : super.objectToSql(value, database);
  }

  private boolean isZoned() {
    return Timestamps.isZoned(getRawDefinition());
  }
}
