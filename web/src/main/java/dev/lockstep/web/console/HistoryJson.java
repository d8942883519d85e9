package dev.lockstep.web.console;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.lockstep.server.history.ClusterEvent;
import dev.lockstep.server.history.HistoryReport;
import dev.lockstep.server.history.LoadSample;
import dev.lockstep.web.server.JsonContent;
import java.io.IOException;
import java.util.Locale;

/** The cluster's history in the form that {@code data/timeline.js} reads. */
record HistoryJson(HistoryReport history) implements JsonContent {
  @Override
  public void writeTo(JsonGenerator json) throws IOException {
    json.writeStartObject();
    json.writeNumberField("nowMillis", history.nowMillis());
    json.writeArrayFieldStart("samples");
    for (LoadSample sample : history.samples()) {
      writeSample(json, sample);
    }
    json.writeEndArray();
    json.writeArrayFieldStart("events");
    for (ClusterEvent event : history.events()) {
      json.writeStartObject();
      json.writeNumberField("timeMillis", event.timeMillis());
      json.writeStringField("kind", event.kind().name().toLowerCase(Locale.ROOT));
      json.writeStringField("text", event.text());
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeEndObject();
  }

  private static void writeSample(JsonGenerator json, LoadSample sample) throws IOException {
    json.writeStartObject();
    json.writeNumberField("timeMillis", sample.timeMillis());
    json.writeNumberField("durationMillis", sample.durationMillis());
    json.writeNumberField("lag", sample.lag());
    json.writeArrayFieldStart("requests");
    for (LoadSample.Requests requests : sample.requests()) {
      json.writeStartObject();
      json.writeStringField("kind", requests.kind());
      json.writeNumberField("count", requests.count());
      json.writeNumberField("micros", requests.micros());
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeEndObject();
  }
}
