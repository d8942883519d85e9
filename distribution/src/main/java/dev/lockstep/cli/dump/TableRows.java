package dev.lockstep.cli.dump;

import dev.lockstep.importer.api.Progress;
import dev.lockstep.importer.dumpformat.Audience;
import dev.lockstep.importer.dumpformat.CopyColumn;
import dev.lockstep.importer.dumpformat.DumpWriter;
import dev.lockstep.importer.shared.VirtualTable;
import dev.lockstep.sql.syntax.text.QualifiedName;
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
  private final Progress progress;

  TableRows(Snapshot snapshot, DumpWriter out, DumpReport report, Progress progress) {
    this.snapshot = snapshot;
    this.out = out;
    this.report = report;
    this.progress = progress;
  }

  /**
   * Leaves out generated columns. In the standard mode, a table has its rows twice if its rowids
   * must be written, for which PostgreSQL has no column, or if it has {@link LargeObjectRows}.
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
    boolean needsRowids = keepsRowids && rowid != null && table.stored().rowidAlias() == null;
    boolean isOrdered = needsRowids && snapshot.isStandardMode() && isNumberedFromOne(table, rowid);
    String order = isOrdered ? " ORDER BY " + rowid : "";
    List<Column> forLockstep = needsRowids && !isOrdered ? withRowid(rowid, columns) : columns;
    LargeObjectRows large = snapshot.isStandardMode() ? LargeObjectRows.of(table, snapshot) : null;
    if (large != null) {
      report.changed(large.change());
      insert(table.name(), columns, large);
      copy(table.name(), forLockstep, order, Audience.LOCKSTEP);
    } else if (snapshot.isStandardMode() && forLockstep.size() > columns.size()) {
      copy(table.name(), columns, "", Audience.POSTGRESQL);
      copy(table.name(), forLockstep, "", Audience.LOCKSTEP);
    } else {
      copy(table.name(), forLockstep, order, Audience.BOTH);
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
    VirtualTable virtual = VirtualTable.of(table.name(), table.stored());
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
    VirtualTable virtual = VirtualTable.of(table.name(), table.stored());
    if (virtual.isSearch() && !virtual.hasRows()) {
      String name = SqlNames.quoted(table.name());
      out.storedStatement(audience, "INSERT INTO " + name + " (" + name + ") VALUES ('rebuild')");
    }
  }

  private Column column(String name, String declaration) {
    return new Column(name, declaration, CopyColumn.of(declaration, snapshot.isStandardMode()));
  }

  private void copy(String table, List<Column> columns, String order, Audience audience)
      throws IOException, SQLException {
    out.beginRows(
        audience,
        SqlNames.quoted(table),
        columns.stream().map(each -> SqlNames.quoted(each.name())).toList());
    ValueCheck check = new ValueCheck(table, report);
    RowWriter writer =
        values -> {
          List<String> fields = new ArrayList<>(columns.size());
          for (Column column : columns) {
            Object value = values.get(fields.size());
            if (value != null && audience != Audience.LOCKSTEP) {
              check.examine(value, column.name(), column.declaration(), column.kind());
            }
            fields.add(column.kind().encode(value));
          }
          out.row(fields);
        };
    long count = eachRow(table, columns, order, writer);
    out.endRows();
    if (audience != Audience.POSTGRESQL) {
      report.dumped(count);
    }
  }

  /** Writes the rows for PostgreSQL as statements, since COPY cannot create large objects. */
  private void insert(String table, List<Column> columns, LargeObjectRows large)
      throws IOException, SQLException {
    List<String> names = columns.stream().map(Column::name).toList();
    ValueCheck check = new ValueCheck(table, report);
    RowWriter writer =
        values -> {
          for (int i = 0; i < values.size(); i++) {
            Column column = columns.get(i);
            if (values.get(i) != null && !large.columns().contains(column.name())) {
              check.examine(values.get(i), column.name(), column.declaration(), column.kind());
            }
          }
          out.statement(Audience.POSTGRESQL, large.insert(names, values));
        };
    eachRow(table, columns, "", writer);
  }

  private interface RowWriter {
    void write(List<Object> values) throws IOException;
  }

  /** Returns the number of rows. */
  private long eachRow(String table, List<Column> columns, String order, RowWriter writer)
      throws IOException, SQLException {
    String selected = columns.stream().map(this::selected).collect(Collectors.joining(", "));
    String query = "SELECT " + selected + " FROM " + SqlNames.quoted(table) + order;
    String subject = "table " + QualifiedName.inMessage(table);
    long count = 0;
    try (Statement statement = snapshot.statement();
        ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        List<Object> values = new ArrayList<>(columns.size());
        int index = 1;
        for (Column column : columns) {
          values.add(value(rows, index, column.kind()));
          index += column.kind().isMixed() ? 2 : 1;
        }
        writer.write(values);
        if (++count % PROGRESS_ROWS == 0) {
          progress.at(subject, ": " + count + " rows");
        }
      }
    } catch (SQLException e) {
      throw new SQLException(subject + ": " + e.getMessage(), e.getSQLState(), e);
    }
    return count;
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
