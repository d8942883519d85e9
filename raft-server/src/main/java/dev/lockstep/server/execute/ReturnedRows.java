package dev.lockstep.server.execute;

import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.RowBatch;
import dev.lockstep.protocol.RowsDigest;
import dev.lockstep.protocol.RowsSeen;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.protocol.Values;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.server.command.StatementCommand.Rows;
import dev.lockstep.sql.runtime.connection.Stepping;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;

/**
 * Collects the rows that a statement returns. If the statement runs as a batch with several sets of
 * parameters, the rows of all executions form one result.
 */
final class ReturnedRows {

  /**
   * The size limit for one row of a streamed result. It is part of the log format, because all
   * replicas must reject the same rows.
   */
  private static final int ROW_BYTES_MAX = 33 << 20;

  private final StatementCommand command;
  private final StatementRunner.Run run;
  private final RowSink sink;
  private final WireWriter out;
  private List<Column> columns = List.of();
  private long count;

  /** The digest of the rows streamed to the sink; null if the rows are buffered. */
  private final RowsDigest digest;

  ReturnedRows(StatementCommand command, StatementRunner.Run run, RowSink sink) {
    this.command = command;
    this.run = run;
    this.sink = sink;
    this.digest = command.rows() == Rows.ANY_SIZE ? new RowsDigest() : null;
    this.out = new WireWriter(64, digest == null ? run.bytesLeft() : ROW_BYTES_MAX);
  }

  void add(List<Column> newColumns, PreparedStatement statement, boolean hasRow)
      throws SQLException, StatementRefused {
    begin(newColumns);
    // A query can stop at maxRows. A write with RETURNING must be read to the end to take full
    // effect.
    boolean mayStop = command.kind() == Kind.QUERY;
    try {
      for (boolean onRow = hasRow; onRow; onRow = Stepping.next(statement)) {
        if (!isFull()) {
          RowEncoder.encodeRow(statement, columns.size(), out);
          added();
        } else if (mayStop) {
          return;
        }
        if (mayStop && run.isPart() && isFull()) {
          // A routine must not get the error of a row that it does not read.
          return;
        }
      }
    } catch (ProtocolException e) {
      throw tooLarge();
    }
  }

  /** Adds the rows of a program. */
  void add(StatementResult.RowSet rows) throws StatementRefused {
    begin(rows.columns());
    WireReader in = rows.batch().reader();
    try {
      for (int i = 0; i < rows.batch().rowCount() && !isFull(); i++) {
        Values.writeRow(out, Values.readRow(in, columns.size()));
        added();
      }
    } catch (ProtocolException e) {
      throw tooLarge();
    }
  }

  private void begin(List<Column> newColumns) throws StatementRefused {
    columns = newColumns;
    if (digest != null) {
      sink.begin(columns);
    }
  }

  private boolean isFull() {
    return command.maxRows() > 0 && count >= command.maxRows();
  }

  private void added() throws StatementRefused {
    count++;
    if (digest != null) {
      digest.add(new RowBatch(1, out.buffer(), 0, out.size()));
      sink.add(out.buffer(), out.size());
      out.reset();
    } else if (count > Limits.ROWS_MAX) {
      throw tooLarge();
    }
  }

  private StatementRefused tooLarge() {
    return digest == null ? run.resultTooLarge() : StatementRefused.rowTooLarge(ROW_BYTES_MAX);
  }

  /**
   * Builds the statement's result, or returns null if it has no columns. If the rows were streamed
   * instead of buffered, the result contains only their count and hash.
   */
  StatementResult.RowSet toRowSet() throws StatementRefused {
    if (columns.isEmpty()) {
      return null;
    }
    if (digest != null) {
      sink.end();
      RowsSeen seen = digest.seen();
      out.writeLong(seen.count());
      out.writeLong(seen.digest().high());
      out.writeLong(seen.digest().low());
    }
    run.returned(out.size());
    return new StatementResult.RowSet(
        command.rows() == Rows.GENERATED_KEYS,
        columns,
        new RowBatch(digest == null ? (int) count : 0, out.buffer(), 0, out.size()),
        0);
  }
}
