package dev.lockstep.web.hrana;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.lockstep.jdbc.RawResult;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;

/** Runs a batch, and writes its results as they come: one JSON object on each line. */
final class CursorWriter implements ResultSink {
  private final JsonGenerator json;

  /** The index, within the batch, of the statement being executed. */
  private int step;

  private Warnings warnings;

  CursorWriter(JsonGenerator json) {
    this.json = json;
  }

  void run(String baton, HranaBatch batch, StreamExecutor executor) throws IOException {
    json.writeStartObject();
    json.writeStringField("baton", baton);
    json.writeNullField("base_url");
    endLine();
    batch.run(executor.stream(), (index, statement) -> runStep(index, statement, executor));
  }

  private StepCondition.Outcome runStep(
      int index, HranaStatement statement, StreamExecutor executor) throws IOException {
    step = index;
    warnings = new Warnings();
    try {
      executor.execute(statement, this);
      return StepCondition.Outcome.OK;
    } catch (SQLException e) {
      beginLine("step_error");
      json.writeNumberField("step", step);
      json.writeFieldName("error");
      HranaError.of(e).writeTo(json);
      endLine();
      return StepCondition.Outcome.ERROR;
    }
  }

  @Override
  public void columns(List<RawResult.Column> columns) throws IOException {
    beginLine("step_begin");
    json.writeNumberField("step", step);
    HranaValues.writeColumns(json, columns);
    endLine();
  }

  @Override
  public void row(Object[] values) throws IOException {
    beginLine("row");
    json.writeFieldName("row");
    HranaValues.writeRow(json, values);
    endLine();
  }

  @Override
  public void warning(String message) {
    warnings.warning(message);
  }

  @Override
  public void end(long affectedRows, Long lastInsertRowid) throws IOException {
    beginLine("step_end");
    json.writeNumberField("affected_row_count", affectedRows);
    json.writeStringField("last_insert_rowid", Objects.toString(lastInsertRowid, null));
    warnings.writeTo(json);
    endLine();
  }

  private void beginLine(String type) throws IOException {
    json.writeStartObject();
    json.writeStringField("type", type);
  }

  private void endLine() throws IOException {
    json.writeEndObject();
    json.writeRaw('\n');
  }
}
