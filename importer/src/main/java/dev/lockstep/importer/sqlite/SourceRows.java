package dev.lockstep.importer.sqlite;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.SourcePosition;
import dev.lockstep.importer.core.FirstColumn;
import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.importer.core.StandardValues;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Reads the rows of one table of a SQLite database, with the values that the target will store. */
final class SourceRows implements AutoCloseable {
  /**
   * A query that returns a row if the table has a rowid but no column that aliases it. Such a rowid
   * is copied too, because full-text tables may refer to it.
   */
  private static final String HAS_PLAIN_ROWID =
      "SELECT 1 FROM pragma_table_list(?1) WHERE schema = 'main' AND type = 'table' AND wr = 0"
          + " AND NOT EXISTS (SELECT 1 FROM pragma_table_xinfo(?1) WHERE lower(name) = 'rowid')"
          + " AND (NOT EXISTS (SELECT 1 FROM pragma_table_info(?1) WHERE pk > 0)"
          + " OR EXISTS (SELECT 1 FROM pragma_index_list(?1) WHERE origin = 'pk'))";

  /**
   * Selects the names of the columns to copy. Generated columns are omitted, because the target
   * recomputes them.
   */
  private static final String COLUMNS =
      "SELECT name FROM pragma_table_xinfo(?1) WHERE hidden = 0 ORDER BY cid";

  private final List<String> columns;
  private final StoredText texts;
  private final StandardValues conversion;
  private final Path origin;
  private final Statement statement;
  private final ResultSet rows;
  private long count;

  /**
   * Starts reading the table.
   *
   * @param sourceName the name of the source database in messages
   */
  SourceRows(
      Connection source,
      String sourceName,
      SchemaObject table,
      StoredText texts,
      StandardValues conversion)
      throws SQLException {
    this.texts = texts;
    this.conversion = conversion;
    this.origin = Path.of(sourceName + ", table " + table.name());
    this.columns = new ArrayList<>(FirstColumn.of(source, COLUMNS, table.name()));
    if (table.isSearch() || !FirstColumn.of(source, HAS_PLAIN_ROWID, table.name()).isEmpty()) {
      columns.add(0, "rowid");
    }
    String selected = String.join(", ", columns.stream().map(ImportSql::quoted).toList());
    this.statement = source.createStatement();
    try {
      this.rows =
          statement.executeQuery("SELECT " + selected + " FROM " + ImportSql.quoted(table.name()));
    } catch (SQLException e) {
      statement.close();
      throw e;
    }
  }

  List<String> columns() {
    return columns;
  }

  /** The values of the next row, or null after the last row. */
  List<Object> next() throws SQLException, ImportException {
    if (!rows.next()) {
      return null;
    }
    count++;
    SourcePosition place = place();
    List<Object> values = new ArrayList<>(columns.size());
    for (int i = 0; i < columns.size(); i++) {
      values.add(conversion.convert(texts.value(rows, i + 1, place), columns.get(i)));
    }
    return values;
  }

  /**
   * Returns the position of the most recently read row, using the row number as the line number.
   */
  SourcePosition place() {
    return new SourcePosition(origin, count, 1);
  }

  @Override
  public void close() throws SQLException {
    statement.close();
  }
}
