package dev.lockstep.benchmarks.workload;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Fills a table quickly, by batches of INSERTs that have many rows each. */
public final class BatchLoader {
  private static final int STATEMENT_ROWS = 25;
  private static final int BATCH_ROWS = 80 * STATEMENT_ROWS;

  private final Connection connection;
  private final String table;
  private final List<Object[]> pending = new ArrayList<>();

  public BatchLoader(Connection connection, String table) {
    this.connection = connection;
    this.table = table;
  }

  /**
   * Buffers a row, which must have a value for each column. The row is inserted when the batch is
   * full or {@link #flush} is called.
   */
  public void add(Object... row) throws SQLException {
    pending.add(row);
    if (pending.size() == BATCH_ROWS) {
      flush();
    }
  }

  public void flush() throws SQLException {
    int inFullStatements = pending.size() - pending.size() % STATEMENT_ROWS;
    insert(pending.subList(0, inFullStatements), STATEMENT_ROWS);
    insert(pending.subList(inFullStatements, pending.size()), 1);
    pending.clear();
  }

  private void insert(List<Object[]> rows, int statementRows) throws SQLException {
    if (rows.isEmpty()) {
      return;
    }
    int columns = rows.get(0).length;
    String values = repeat("(" + repeat("?", columns) + ")", statementRows);
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO " + table + " VALUES " + values)) {
      int parameter = 0;
      for (Object[] row : rows) {
        for (Object value : row) {
          insert.setObject(++parameter, value);
        }
        if (parameter == statementRows * columns) {
          insert.addBatch();
          parameter = 0;
        }
      }
      insert.executeBatch();
    }
  }

  private static String repeat(String text, int times) {
    return String.join(", ", Collections.nCopies(times, text));
  }
}
