package dev.lockstep.importer.own;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.core.ImportBatch;
import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.importer.dumpformat.CopyColumn;
import dev.lockstep.importer.dumpformat.DumpScanner;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Inserts the rows that follow a COPY statement, in batches. */
final class CopiedRows {
  private final Connection connection;
  private final String table;
  private final List<String> columns;
  private final List<CopyColumn> kinds;

  /** Takes the statement {@code COPY table (columns) FROM stdin}. */
  CopiedRows(Connection connection, Words copy, boolean isStandardMode) throws SQLException {
    boolean hasSchema = copy.isSymbol(2, '.');
    int open = hasSchema ? 4 : 2;
    if (!copy.isSymbol(open, '(') || !copy.are(copy.close(open) + 1, "FROM", "stdin")) {
      throw new SQLException("expected COPY table (columns) FROM stdin");
    }
    this.connection = connection;
    this.table =
        hasSchema
            ? new QualifiedName(copy.unquoted(1), copy.unquoted(3)).stored()
            : copy.unquoted(1);
    this.columns =
        copy.items(open + 1, copy.close(open)).stream()
            .map(item -> copy.unquoted(item.begin()))
            .toList();
    Map<String, CopyColumn> declared = new TreeMap<>(SqlNames.ORDER);
    try (PreparedStatement query =
        connection.prepareStatement("SELECT name, type FROM pragma_table_info(?)")) {
      query.setString(1, table);
      try (ResultSet rows = query.executeQuery()) {
        while (rows.next()) {
          declared.put(rows.getString(1), CopyColumn.of(rows.getString(2), isStandardMode));
        }
      }
    }
    // Only the rowid is not declared.
    this.kinds =
        columns.stream().map(name -> declared.getOrDefault(name, CopyColumn.INTEGER)).toList();
  }

  /** Returns the number of rows. */
  long load(DumpScanner dump, Runnable progress) throws IOException, SQLException, ImportException {
    ImportBatch batch =
        new ImportBatch("rows of " + QualifiedName.inMessage(table), ImportBatch.After.TAKEN_BACK);
    dump.beginRows();
    try (PreparedStatement insert = connection.prepareStatement(ImportSql.insert(table, columns))) {
      for (String[] fields = dump.nextRow(); fields != null; fields = dump.nextRow()) {
        long chars = bind(fields, insert, dump);
        insert.addBatch();
        batch.added(insert, dump.place(), chars);
        if (batch.isSent()) {
          progress.run();
        }
      }
      batch.send();
    }
    return batch.done();
  }

  /** Returns the length of the row. */
  private long bind(String[] fields, PreparedStatement insert, DumpScanner dump)
      throws SQLException, ImportException {
    if (fields.length != columns.size()) {
      throw new ImportException(
          "%s: expected %d values, but found %d"
              .formatted(dump.place(), columns.size(), fields.length));
    }
    long chars = fields.length;
    for (int i = 0; i < fields.length; i++) {
      try {
        insert.setObject(i + 1, kinds.get(i).decode(fields[i]));
      } catch (ImportException e) {
        throw new ImportException(dump.place() + ": " + e.getMessage(), e);
      }
      chars += fields[i].length();
    }
    return chars;
  }
}
