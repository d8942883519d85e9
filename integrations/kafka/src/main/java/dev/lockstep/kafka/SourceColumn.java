package dev.lockstep.kafka;

import dev.lockstep.jdbc.Change;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.connect.errors.DataException;

/**
 * A column of a table in the feed.
 *
 * @param type the declared type
 * @param keyIndex the column's place in the primary key, counted from 1; 0 for other columns
 * @param narrow whether the database keeps integers within the range of their declared type
 * @param defaultLiteral the default as an SQL literal; empty if there is none, or it is computed
 */
record SourceColumn(
    String name,
    String type,
    int keyIndex,
    boolean notNull,
    boolean narrow,
    String defaultLiteral) {
  private static final Pattern LITERAL =
      Pattern.compile("(?i)\\(*([-+]?[\\d.]+(?:e[-+]?\\d+)?|true|false|x?(?:'[^']*+')++)\\)*");
  private static final int LITERAL_LENGTH_MAX = 10_000;

  /**
   * Finds the option STRICT, with which INTEGER has 64 bits, at the end of a table's definition.
   */
  private static final Pattern STRICT = Pattern.compile("(?i)\\bSTRICT\\b[^)]*+$");

  /** Returns the columns that a table has now. */
  static List<SourceColumn> ofTable(Connection connection, String table) throws SQLException {
    return query(
        connection,
        "SELECT c.name, c.type, c.pk, c.\"notnull\", c.dflt_value, t.sql FROM sqlite_schema AS t,"
            + " pragma_table_xinfo(?1) AS c WHERE t.type = 'table' AND t.name = ?1 ORDER BY c.cid",
        table);
  }

  /**
   * Returns a table's new columns from a schema change event. The event's JSON is parsed by an SQL
   * query on the node, so that the connector needs no JSON library.
   */
  static List<SourceColumn> ofChange(Connection connection, Change change) throws SQLException {
    return query(
        connection,
        "SELECT value ->> 'name', value ->> 'type', value ->> 'key', json_extract(value,"
            + " '$.not_null'), value ->> 'default', json_extract(?1, '$.sql') FROM json_each(?1,"
            + " '$.columns')",
        change.newRow().json());
  }

  private static List<SourceColumn> query(Connection connection, String sql, String parameter)
      throws SQLException {
    boolean standardMode = "standard".equals(connection.getClientInfo("sqlMode"));
    List<SourceColumn> columns = new ArrayList<>();
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setString(1, parameter);
      try (ResultSet rows = statement.executeQuery()) {
        while (rows.next()) {
          columns.add(
              new SourceColumn(
                  rows.getString(1),
                  rows.getString(2),
                  rows.getInt(3),
                  rows.getBoolean(4),
                  standardMode && !STRICT.matcher(rows.getString(6)).find(),
                  literal(rows.getString(5))));
        }
      }
    }
    return List.copyOf(columns);
  }

  private static String literal(String sql) {
    Matcher literal = LITERAL.matcher(sql == null || sql.length() > LITERAL_LENGTH_MAX ? "" : sql);
    return literal.matches() ? literal.group(1) : "";
  }

  /**
   * Returns this column with the default that it had before. A sink fills its old rows with the
   * default when it first sees the column, which may be after further migrations.
   */
  SourceColumn withDefaultOf(List<SourceColumn> earlier) {
    return earlier.stream()
        .filter(old -> old.name.equals(name))
        .findFirst()
        .map(old -> new SourceColumn(name, type, keyIndex, notNull, narrow, old.defaultLiteral))
        .orElse(this);
  }

  /** Returns the default as a value of a field, or null if it has none that fits. */
  Object defaultValue(Connection connection, FieldType<?> field) throws SQLException {
    if (defaultLiteral.isEmpty()) {
      return null;
    }
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT " + defaultLiteral + " AS literal")) {
      row.next();
      try {
        return field.read(row::getObject, "literal");
      } catch (SQLException | ArithmeticException | DataException unfit) {
        return null;
      }
    }
  }
}
