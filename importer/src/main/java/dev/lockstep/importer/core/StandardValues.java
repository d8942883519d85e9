package dev.lockstep.importer.core;

import dev.lockstep.importer.shared.TargetSettings;
import dev.lockstep.sql.runtime.value.ArrayType;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.Decimals;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import java.math.BigDecimal;
import java.math.MathContext;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

/**
 * Converts imported values to their columns' types, by the rules of the standard SQL mode (in which
 * the database enforces column types). An import can thus find the values that would be rounded or
 * rejected before it writes any row.
 */
public final class StandardValues {
  private static final MathContext DIGITS = new MathContext(Decimals.DIGITS_MAX);

  /**
   * The tolerance for rounding a value, in units of the column's last decimal place. A smaller
   * change counts as floating-point error, not as data loss.
   */
  private static final double DRIFT_MAX = 1e-6;

  /**
   * Selects the name and type of each column of a table, and a flag. The flag is true where INTEGER
   * means 64 bits: in a STRICT table, and for a column that is an alias of the rowid.
   */
  private static final String COLUMNS =
      "SELECT c.name, c.type, t.strict OR c.pk AND NOT EXISTS"
          + " (SELECT 1 FROM pragma_index_list(?1) WHERE origin = 'pk')"
          + " FROM pragma_table_list(?1) AS t, pragma_table_info(?1) AS c"
          + " WHERE t.schema = 'main' AND t.type = 'table'";

  private final String table;
  private final ImportReport report;

  /**
   * The column types by column name. Empty unless the target database is in the standard SQL mode.
   */
  private final Map<String, ColumnType> types = new HashMap<>();

  /**
   * Creates a converter for the values of one table.
   *
   * @param definitions the database from which the table's column types are read
   */
  public StandardValues(
      TargetSettings target, Connection definitions, String table, ImportReport report)
      throws SQLException {
    this.table = table;
    this.report = report;
    if (!target.isStandardMode()) {
      return;
    }
    try (PreparedStatement query = definitions.prepareStatement(COLUMNS)) {
      query.setString(1, table);
      try (ResultSet rows = query.executeQuery()) {
        while (rows.next()) {
          types.put(rows.getString(1), ColumnType.ofColumn(rows.getString(2), rows.getBoolean(3)));
        }
      }
    }
  }

  /**
   * Returns the value as the column would store it. Outside the standard SQL mode, the value is
   * unchanged.
   */
  public Object convert(Object value, String column) {
    ColumnType type = types.get(column);
    return type == null ? value : convert(value, type, table + "." + column, report);
  }

  /** Whether a column holds timestamps, or arrays of them. */
  public boolean holdsTimestamps(String column) {
    ColumnType type = types.get(column);
    if (type != null && type.custom() instanceof ArrayType array) {
      type = array.element();
    }
    return type != null && type.kind() == ColumnType.Kind.TIMESTAMP;
  }

  /**
   * Converts a value to a column's type. A value that is rounded, or that does not fit and becomes
   * null, is reported as data loss.
   *
   * @param column the column name to use in the report
   */
  public static Object convert(Object given, ColumnType type, String column, ImportReport report) {
    if (given == null) {
      return null;
    }
    Object value = given instanceof Integer small ? Long.valueOf(small.longValue()) : given;
    try {
      Object stored = Coercion.assign(withinLimits(value, type), type, column);
      if (isRounded(value, stored, type)) {
        report.lost(
            "values of " + column + " are rounded to fit " + type.sql(), Coercion.literal(value));
      }
      return stored;
    } catch (InvalidValueException e) {
      report.lost(
          "values of "
              + column
              + " do not fit "
              + StoredTypeName.shown(type.sql())
              + ", and become NULL",
          Coercion.literal(value));
      return null;
    }
  }

  /**
   * Rounds a number with decimal places to the maximum supported number of digits. A number with
   * more digits would be rejected and imported as NULL.
   */
  private static Object withinLimits(Object value, ColumnType type) throws InvalidValueException {
    if (type.isWide()
        || (type.kind() != ColumnType.Kind.DECIMAL && type.kind() != ColumnType.Kind.INTEGER)) {
      return value;
    }
    BigDecimal exact = Decimals.of(value).stripTrailingZeros();
    return exact.scale() > 0 ? exact.round(DIGITS) : exact;
  }

  private static boolean isRounded(Object value, Object stored, ColumnType type)
      throws InvalidValueException {
    if (value.equals(stored)) {
      return false;
    }
    return switch (type.kind()) {
      case INTEGER, DECIMAL -> {
        BigDecimal error = Decimals.of(value).subtract(Decimals.of(stored)).abs();
        yield value instanceof Double
            ? error.movePointRight(type.scale()).doubleValue() > DRIFT_MAX
            : error.signum() != 0;
      }
      case DATE, TIMESTAMP, TIME -> {
        ColumnType precise =
            ColumnType.of(type.kind() == ColumnType.Kind.TIME ? "TIME(9)" : "TIMESTAMP(9)");
        yield !Coercion.assign(value, precise, null).equals(Coercion.assign(stored, precise, null));
      }
      default -> false;
    };
  }
}
