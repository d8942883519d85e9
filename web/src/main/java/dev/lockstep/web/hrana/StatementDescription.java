package dev.lockstep.web.hrana;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.lockstep.jdbc.RawResult;
import dev.lockstep.web.server.JsonContent;
import java.io.IOException;
import java.util.List;

/**
 * The result of a {@code describe} request.
 *
 * @param parameters their names; null for a parameter without one
 */
record StatementDescription(
    List<String> parameters, List<RawResult.Column> columns, boolean isExplain, boolean isReadOnly)
    implements JsonContent {
  @Override
  public void writeTo(JsonGenerator json) throws IOException {
    json.writeStartObject();
    json.writeArrayFieldStart("params");
    for (String name : parameters) {
      json.writeStartObject();
      json.writeStringField("name", name);
      json.writeEndObject();
    }
    json.writeEndArray();
    HranaValues.writeColumns(json, columns);
    json.writeBooleanField("is_explain", isExplain);
    json.writeBooleanField("is_readonly", isReadOnly);
    json.writeEndObject();
  }
}
