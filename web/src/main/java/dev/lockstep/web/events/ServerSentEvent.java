package dev.lockstep.web.events;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.lockstep.web.server.JsonContent;
import java.io.IOException;

/**
 * One event in the format {@code text/event-stream}.
 *
 * @param type null for the default type, which clients call "message"
 * @param id what a client sends as Last-Event-ID to continue after this event; null for none
 */
record ServerSentEvent(String type, String id, JsonContent data) {
  void writeTo(JsonGenerator out) throws IOException {
    if (type != null) {
      out.writeRaw("event: " + type + "\n");
    }
    if (id != null) {
      out.writeRaw("id: " + id + "\n");
    }
    out.writeRaw("data: ");
    data.writeTo(out);
    out.writeRaw("\n\n");
  }
}
