package dev.lockstep.web.hrana;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.lockstep.jdbc.RawResult;
import dev.lockstep.web.server.JsonContent;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** The complete result of one statement, buffered in memory until the pipeline response is sent. */
final class BufferedResult implements ResultSink, JsonContent {
  private final ResultBudget budget;
  private final long startNanoTime = System.nanoTime();
  private final List<Object[]> rows = new ArrayList<>();
  private final Warnings warnings = new Warnings();
  private List<RawResult.Column> columns;
  private long affectedRows;
  private Long lastInsertRowid;
  private long durationMicros;

  private BufferedResult(ResultBudget budget) {
    this.budget = budget;
  }

  /**
   * Executes a statement and buffers its result. If the statement fails, the memory reserved for
   * its rows is returned to the budget.
   */
  static BufferedResult of(HranaStatement statement, StreamExecutor executor, ResultBudget budget)
      throws SQLException, IOException {
    long mark = budget.mark();
    try {
      BufferedResult result = new BufferedResult(budget);
      executor.execute(statement, result);
      return result;
    } catch (SQLException e) {
      budget.resetTo(mark);
      throw e;
    }
  }

  @Override
  public void columns(List<RawResult.Column> given) throws SQLException {
    budget.takeColumns(given);
    columns = given;
  }

  @Override
  public void row(Object[] values) throws SQLException {
    budget.takeValues(values);
    rows.add(values);
  }

  @Override
  public void warning(String message) {
    warnings.warning(message);
  }

  @Override
  public void end(long affected, Long rowid) {
    affectedRows = affected;
    lastInsertRowid = rowid;
    durationMicros = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - startNanoTime);
  }

  @Override
  public void writeTo(JsonGenerator json) throws IOException {
    json.writeStartObject();
    HranaValues.writeColumns(json, columns);
    json.writeArrayFieldStart("rows");
    for (Object[] row : rows) {
      HranaValues.writeRow(json, row);
    }
    json.writeEndArray();
    json.writeNumberField("affected_row_count", affectedRows);
    json.writeStringField("last_insert_rowid", Objects.toString(lastInsertRowid, null));
    // Hrana 3 requires these fields. Nodes do not report how many rows they scanned, so rows_read
    // is the number of rows returned.
    json.writeNumberField("rows_read", rows.size());
    json.writeNumberField("rows_written", affectedRows);
    json.writeNumberField("query_duration_ms", durationMicros / 1000.0);
    warnings.writeTo(json);
    json.writeEndObject();
  }
}
