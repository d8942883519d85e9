package dev.lockstep.importer.postgres;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.SourcePosition;
import dev.lockstep.importer.core.ImportBatch;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** Sends the rows of a dump to the target in batches, and counts them. */
final class RowSender implements DumpRows.Sink, AutoCloseable {
  private static final int VALUE_CHARS = 16;

  private final Connection connection;
  private final ImportBatch batch;
  private final long fromLine;
  private final Runnable progress;
  private PreparedStatement insert;
  private String insertSql;
  private long queriedRows;

  /**
   * Prepares to send rows.
   *
   * @param fromLine statements and rows before this line are skipped
   */
  RowSender(Connection connection, ImportBatch.After after, long fromLine, Runnable progress) {
    this.connection = connection;
    this.batch = new ImportBatch("rows and statements", after);
    this.fromLine = fromLine;
    this.progress = progress;
  }

  @Override
  public void insert(String sql, List<Object> values, SourcePosition place) throws ImportException {
    if (place.line() < fromLine) {
      return;
    }
    long chars = 0;
    try {
      if (!sql.equals(insertSql)) {
        batch.send();
        close();
        insert = connection.prepareStatement(sql);
        insertSql = sql;
      }
      for (int i = 0; i < values.size(); i++) {
        Object value = values.get(i);
        insert.setObject(i + 1, value);
        chars +=
            value instanceof String text
                ? text.length()
                : value instanceof byte[] bytes ? bytes.length : VALUE_CHARS;
      }
      insert.addBatch();
    } catch (SQLException e) {
      throw batch.failed(place, e);
    }
    batch.added(insert, place, chars);
    if (batch.isSent()) {
      progress.run();
    }
  }

  @Override
  public void execute(String sql, boolean insertsRows, SourcePosition place)
      throws ImportException {
    if (place.line() < fromLine) {
      return;
    }
    batch.send();
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      if (!statement.execute(sql) && insertsRows) {
        queriedRows += statement.getLargeUpdateCount();
      }
    } catch (SQLException e) {
      throw batch.failed(place, e);
    }
    batch.executed(place);
  }

  /** Sends the last batch, and returns the number of all inserted rows. */
  long finish() throws ImportException {
    batch.send();
    return batch.changedRows() + queriedRows;
  }

  @Override
  public void close() throws SQLException {
    if (insert != null) {
      insert.close();
    }
  }
}
