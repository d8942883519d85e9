package dev.lockstep.hibernate;

import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hibernate.boot.Metadata;
import org.hibernate.dialect.Dialect;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Table;
import org.hibernate.type.SqlTypes;

/**
 * Lets {@code hbm2ddl.auto=update} widen VARCHAR, decimal and integer columns. Hibernate's own
 * migrator would also narrow columns or change their kind, which can round the stored values.
 */
final class WidenedColumns {
  /** A type's name, size and scale. A {@code columnDefinition} may go on with constraints. */
  private static final Pattern TYPE =
      Pattern.compile("(\\w+)(?:\\s*\\(\\s*(\\d+)\\s*(?:,\\s*(\\d+)\\s*)?\\))?");

  private WidenedColumns() {}

  /** Returns an ALTER TABLE for each column of the tables that is narrower than its mapping. */
  static List<String> statements(List<Table> tables, Metadata metadata, DatabaseMetaData database)
      throws SQLException {
    Dialect dialect = metadata.getDatabase().getDialect();
    List<String> statements = new ArrayList<>();
    for (Table table : tables) {
      try (ResultSet found = database.getColumns(null, null, table.getName(), "%")) {
        while (found.next()) {
          Column column = mappingOf(found, table);
          Matcher type = TYPE.matcher(column == null ? "" : column.getSqlType(metadata));
          if (type.lookingAt() && isWider(type, found)) {
            statements.add(
                "alter table %s alter column %s type %s"
                    .formatted(
                        table.getQuotedName(dialect), column.getQuotedName(dialect), type.group()));
          }
        }
      }
    }
    return statements;
  }

  /** Returns null if the column is unmapped, or its table only matched the name as a pattern. */
  private static Column mappingOf(ResultSet found, Table table) throws SQLException {
    String name = found.getString("COLUMN_NAME");
    return table.getName().equalsIgnoreCase(found.getString("TABLE_NAME"))
        ? table.getColumns().stream()
            .filter(column -> column.getName().equalsIgnoreCase(name))
            .findFirst()
            .orElse(null)
        : null;
  }

  private static boolean isWider(Matcher type, ResultSet found) throws SQLException {
    long size = type.group(2) == null ? Integer.MAX_VALUE : Long.parseLong(type.group(2));
    int scale = type.group(3) == null ? 0 : Integer.parseInt(type.group(3));
    long growth = size - found.getInt("COLUMN_SIZE");
    int moreDecimals = scale - found.getInt("DECIMAL_DIGITS");
    int code = found.getInt("DATA_TYPE");
    return switch (type.group(1).toLowerCase(Locale.ROOT)) {
      case "varchar", "text", "clob" -> SqlTypes.isVarcharType(code) && growth > 0;
      case "numeric", "decimal" ->
          SqlTypes.isNumericOrDecimal(code)
              && growth > 0
              && moreDecimals >= 0
              && growth >= moreDecimals;
      case "integer" -> code == SqlTypes.SMALLINT;
      case "bigint" -> code == SqlTypes.SMALLINT || code == SqlTypes.INTEGER;
      default -> false;
    };
  }
}
