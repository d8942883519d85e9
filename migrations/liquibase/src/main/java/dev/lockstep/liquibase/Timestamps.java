package dev.lockstep.liquibase;

import java.sql.Time;
import java.sql.Timestamp;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Date;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import liquibase.database.Database;
import liquibase.datatype.DatabaseDataType;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.statement.DatabaseFunction;

/**
 * Decides what a change log's timestamps mean in the columns of one table.
 *
 * <p>Liquibase parses them in the JVM's zone. It then writes the local time into a literal, but
 * binds the instant to a parameter, which differs unless the connection has the JVM's zone. As on
 * PostgreSQL, the column should decide: one with a time zone gets the instant, any other the local
 * time.
 */
final class Timestamps {
  private static final Pattern ZONED = Pattern.compile("(?i)timestamptz|with[ _]time ?zone");

  private final Database database;
  private final String table;

  /** Read at first use, because most statements have no timestamp. */
  private Map<String, String> types;

  Timestamps(Database database, String table) {
    this.database = database;
    this.table = table;
  }

  private Map<String, String> types() {
    if (types == null) {
      types = new StoredSchema(database).columnTypes(table);
    }
    return types;
  }

  private boolean holdsInstants(String column) {
    return isZoned(types().get(column));
  }

  /**
   * Applies {@link #forLiteral} to each parameter of a condition, for the last column before it.
   *
   * @param names the columns for the placeholders {@code :name}
   * @param parameters the values for the placeholders {@code :value} and {@code ?}
   */
  void adjustCondition(String condition, List<String> names, List<Object> parameters) {
    if (condition == null || parameters.stream().noneMatch(Timestamps::isMoment)) {
      return;
    }
    SqlTokens tokens = SqlTokens.of(condition);
    Deque<String> remainingNames =
        new ArrayDeque<>(names.stream().filter(Objects::nonNull).toList());
    String column = "";
    int next = 0;
    for (int i = 0; i < tokens.size() && next < parameters.size(); i++) {
      boolean isPlaceholder = tokens.is(i - 1, ":");
      if (tokens.is(i, "?") || (isPlaceholder && tokens.is(i, "value"))) {
        parameters.set(next, forLiteral(column, parameters.get(next)));
        next++;
      } else if (isPlaceholder && tokens.is(i, "name") && !remainingNames.isEmpty()) {
        column = remainingNames.remove();
      } else if (types().containsKey(tokens.name(i))) {
        column = tokens.name(i);
      }
    }
  }

  /** Returns the value from which Liquibase makes the right literal for a column. */
  Object forLiteral(String column, Object value) {
    return isMoment(value) && holdsInstants(column)
        ? new DatabaseFunction(instantLiteral(value, database))
        : value;
  }

  /** Returns the object to bind for a date or timestamp. */
  Object forParameter(String column, Object moment) {
    if (holdsInstants(column)) {
      return instant(moment);
    }
    return moment instanceof java.sql.Date ? moment : instant(moment).toLocalDateTime();
  }

  /**
   * Refuses to convert stored timestamps to or from a type with a zone. PostgreSQL would convert
   * them in the JVM's zone, and Lockstep in UTC.
   */
  void checkTypeChange(String column, String newType) {
    if (ZoneId.systemDefault().normalized().equals(ZoneOffset.UTC)
        || !types().containsKey(column)
        || holdsInstants(column) == isZoned(newType)) {
      return;
    }
    String anyValue =
        "SELECT 1 FROM %s WHERE %s NOT NULL LIMIT 1"
            .formatted(
                database.escapeTableName(null, null, table),
                database.escapeColumnName(null, null, table, column));
    if (!new StoredSchema(database).values(anyValue).isEmpty()) {
      throw new UnexpectedLiquibaseException(
          "cannot convert "
              + table
              + "."
              + column
              + " in the JVM's time zone. If its values are UTC, run Liquibase in UTC; otherwise"
              + " shift them with ALTER COLUMN ... TYPE ... USING");
    }
  }

  static boolean isZoned(String type) {
    return type != null && ZONED.matcher(type).find();
  }

  /** Whether the value is a timestamp, or a date, which stands for its midnight. */
  static boolean isMoment(Object value) {
    return value instanceof Date && !(value instanceof Time);
  }

  /** Returns a literal in the zone and format in which the connection stores instants. */
  static String instantLiteral(Object moment, Database database) {

    return new StoredSchema(database).values("SELECT quote(?)", instant(moment)).get(0);
  }

  private static Timestamp instant(Object moment) {
    return moment instanceof Timestamp timestamp
        ? timestamp
        : new Timestamp(((Date) moment).getTime());
  }

  /**
   * Returns a type with the digits of a second that the change log asks for, if Lockstep has them.
   */
  static DatabaseDataType withPrecision(String name, Object[] parameters) {
    return parameters.length == 1 && parameters[0].toString().matches("[0-6]")
        ? new DatabaseDataType(name, parameters)
        : new DatabaseDataType(name);
  }
}
