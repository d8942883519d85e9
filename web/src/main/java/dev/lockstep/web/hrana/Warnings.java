package dev.lockstep.web.hrana;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.lockstep.web.server.JsonContent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the warnings of a statement or script, and writes them as the field {@code warnings} if
 * there are any. Hrana has no such field, and its clients ignore it.
 */
final class Warnings implements ResultSink, JsonContent {
  private static final int MESSAGES_MAX = 100;

  private final List<String> messages = new ArrayList<>();

  @Override
  public void warning(String message) {
    if (messages.size() < MESSAGES_MAX) {
      messages.add(message);
    }
  }

  @Override
  public void writeTo(JsonGenerator json) throws IOException {
    if (!messages.isEmpty()) {
      json.writeFieldName("warnings");
      json.writeArray(messages.toArray(String[]::new), 0, messages.size());
    }
  }
}
