package dev.lockstep.liquibase;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import liquibase.database.Database;
import liquibase.exception.DatabaseException;
import liquibase.snapshot.CachedRow;
import liquibase.snapshot.SnapshotGenerator;
import liquibase.snapshot.jvm.ColumnSnapshotGenerator;
import liquibase.structure.DatabaseObject;
import liquibase.structure.core.Column;
import liquibase.structure.core.DataType;

/** Describes the types and defaults of columns so that a generated change log can declare them. */
@SuppressWarnings("unchecked") // The inherited snapshot() omits its type parameter.
public final class ColumnSnapshots extends ColumnSnapshotGenerator {
  private static final Pattern STRING = Pattern.compile("'((?:[^']|'')*+)'");

  @Override
  public int getPriority(Class<? extends DatabaseObject> type, Database database) {
    return LockstepDatabase.isConnected(database)
        ? super.getPriority(type, database)
        : PRIORITY_NONE;
  }

  @Override
  @SuppressWarnings("unchecked") // Java has no arrays of a generic type.
  public Class<? extends SnapshotGenerator>[] replaces() {
    return (Class<? extends SnapshotGenerator>[]) new Class<?>[] {ColumnSnapshotGenerator.class};
  }

  /**
   * Keeps Liquibase from writing sizes such as {@code JSONB(2147483647)} or {@code VARCHAR[](9)}.
   */
  @Override
  protected DataType readDataType(CachedRow row, Column column, Database database)
      throws DatabaseException {
    DataType type = super.readDataType(row, column, database);
    int size = Objects.requireNonNullElse(type.getColumnSize(), Integer.MAX_VALUE);
    String name = type.getTypeName();
    if (size != Integer.MAX_VALUE && name.matches("(?:.*CHAR.*|NUMERIC|DECIMAL)\\[]")) {
      int scale = Objects.requireNonNullElse(type.getDecimalDigits(), 0);
      type.setTypeName(name.replace("[]", "(" + size + (scale == 0 ? "" : "," + scale) + ")[]"));
    }
    if (size == Integer.MAX_VALUE || name.endsWith("[]")) {
      type.setColumnSize(null);
      type.setDecimalDigits(null);
    }
    return type;
  }

  /** Liquibase would take the literal of an array for an expression, and drop its quotes. */
  @Override
  protected Object readDefaultValue(CachedRow row, Column column, Database database) {
    Matcher literal = STRING.matcher(String.valueOf(row.getString("COLUMN_DEF")));
    return column.getType().getTypeName().endsWith("[]") && literal.matches()
        ? literal.group(1).replace("''", "'")
        : super.readDefaultValue(row, column, database);
  }
}
