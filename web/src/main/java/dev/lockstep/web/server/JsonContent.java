package dev.lockstep.web.server;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;

/** Writes the JSON of a response. */
@FunctionalInterface
public interface JsonContent {
  void writeTo(JsonGenerator json) throws IOException;
}
