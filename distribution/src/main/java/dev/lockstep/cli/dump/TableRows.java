package dev.lockstep.cli.dump;

import dev.lockstep.cli.dump.format.Audience;
import dev.lockstep.cli.dump.format.CopyColumn;
import dev.lockstep.cli.dump.format.DumpWriter;
import dev.lockstep.cli.importer.core.Import;
import dev.lockstep.cli.importer.sqlite.SchemaObject;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Streams the rows of tables into a dump. */
final class TableRows {
  private static final int PROGRESS_ROWS = 1_000;

  private record Column(String name, String declaration, CopyColumn kind) {}

  private final Snapshot snapshot;
  private final DumpWriter out;
  private final DumpReport report;
  private final Import.Progress progress;

  TableRows(Snapshot snapshot, DumpWriter out, DumpReport report, Import.Progress progress) {
    this.snapshot = snapshot;
    this.out = out;
    this.report = report;
    this.progress = progress;
  }

  /**
   * Leaves out generated columns. In the standard mode, a table whose rowids must be written has
   * its rows twice, because PostgreSQL has no column for them.
   *
   * @param keepsRowids whether each row must get the same rowid again
   */
  void write(DumpedTable table, boolean keepsRowids) throws IOException, SQLException {
    List<Column> columns = new ArrayList<>();
    for (DumpedTable.Column column : table.columns()) {
      if (!column.stored().generated()) {
        columns.add(column(column.name(), column.stored().declaration()));
      }
    }
    out.gap();
    String rowid = table.stored().rowidName();
    if (!keepsRowids || rowid == null || table.stored().rowidAlias() != null) {
      copy(table.name(), columns, "", Audience.BOTH);
    } else if (!snapshot.isStandardMode()) {
      copy(table.name(), withRowid(rowid, columns), "", Audience.BOTH);
    } else if (isNumberedFromOne(table, rowid)) {
      copy(table.name(), columns, " ORDER BY " + rowid, Audience.BOTH);
    } else {
      copy(table.name(), columns, "", Audience.POSTGRESQL);
      copy(table.name(), withRowid(rowid, columns), "", Audience.LOCKSTEP);
    }
  }

  /** Whether the rowids are those that the rows get when they are inserted in order. */
  private boolean isNumberedFromOne(DumpedTable table, String rowid) throws SQLException {
    String query = "SELECT count(*), min(%1$s), max(%1$s) FROM %2$s";
    return snapshot
        .list(
            query.formatted(rowid, table.quotedName()),
            row -> row.getLong(1) == 0 || (row.getLong(2) == 1 && row.getLong(3) == row.getLong(1)))
        .get(0);
  }

  private static List<Column> withRowid(String rowid, List<Column> columns) {
    List<Column> all = new ArrayList<>(columns);
    all.add(0, new Column(rowid, "", CopyColumn.INTEGER));
    return all;
  }

  void writeVirtual(DumpedObject table, Audience audience) throws IOException, SQLException {
    SchemaObject virtual = SchemaObject.of("table", table.name(), table.name(), table.stored());
    if (virtual.isWithoutTexts()) {
      throw new SQLException(
          "the full-text table "
              + table.name()
              + " does not keep its texts, so no script can rebuild it; use 'lockstep backup'");
    } else if (virtual.hasRows()) {
      List<Column> columns = new ArrayList<>();
      if (virtual.isSearch()) {
        columns.add(new Column("rowid", "", CopyColumn.INTEGER));
      }
      columns.addAll(
          snapshot.list(
              "SELECT name, type FROM pragma_table_info(?) ORDER BY cid",
              row -> column(row.getString(1), row.getString(2)),
              table.name()));
      copy(table.name(), columns, "", audience);
    }
  }

  /** Fills a full-text table whose texts are in another table or view. */
  void writeRebuild(DumpedObject table, Audience audience) throws IOException, SQLException {
    SchemaObject virtual = SchemaObject.of("table", table.name(), table.name(), table.stored());
    if (virtual.isSearch() && !virtual.hasRows()) {
      String name = SqlNames.quoted(table.name());
      out.statement(audience, "INSERT INTO " + name + " (" + name + ") VALUES ('rebuild')");
    }
  }

  private Column column(String name, String declaration) {
    return new Column(name, declaration, CopyColumn.of(declaration, snapshot.isStandardMode()));
  }

  private void copy(String table, List<Column> columns, String order, Audience audience)
      throws IOException, SQLException {
    String name = SqlNames.quoted(table);
    out.beginRows(
        audience, name, columns.stream().map(each -> SqlNames.quoted(each.name())).toList());
    String selected = columns.stream().map(this::selected).collect(Collectors.joining(", "));
    ValueCheck check = new ValueCheck(table, report);
    long count = 0;
    try (Statement statement = snapshot.statement();
        ResultSet rows = statement.executeQuery("SELECT " + selected + " FROM " + name + order)) {
      while (rows.next()) {
        List<String> fields = new ArrayList<>(columns.size());
        int index = 1;
        for (Column column : columns) {
          Object value = value(rows, index, column.kind());
          if (value != null && audience != Audience.LOCKSTEP) {
            check.examine(value, column.name(), column.declaration(), column.kind());
          }
          fields.add(column.kind().encode(value));
          index += column.kind().isMixed() ? 2 : 1;
        }
        out.row(fields);
        if (++count % PROGRESS_ROWS == 0) {
          progress.at("table " + table, ": " + count + " rows");
        }
      }
    } catch (SQLException e) {
      throw new SQLException("table " + table + ": " + e.getMessage(), e.getSQLState(), e);
    }
    out.endRows();
    if (audience != Audience.POSTGRESQL) {
      report.dumped(count);
    }
  }

  /** In SQLite's mode, the plus sign hides the declared type, by which the driver converts. */
  private String selected(Column column) {
    String name = SqlNames.quoted(column.name());
    String value = snapshot.isStandardMode() ? name : "+" + name;
    return column.kind().isMixed() ? value + ", typeof(" + name + ")" : value;
  }

  private static Object value(ResultSet row, int index, CopyColumn kind) throws SQLException {
    String storageClass =
        switch (kind) {
          case CONVERTED -> "text";
          case INTEGER -> "integer";
          case FLOAT -> "real";
          case BYTEA -> "blob";
          case MOSTLY_NUMBERS, ANYTHING -> row.getString(index + 1);
        };
    Object value =
        switch (storageClass) {
          case "integer" -> Long.valueOf(row.getLong(index));
          case "real" -> Double.valueOf(row.getDouble(index));
          case "blob" -> row.getBytes(index);
          default -> row.getString(index);
        };
    return row.wasNull() ? null : value;
  }
}
