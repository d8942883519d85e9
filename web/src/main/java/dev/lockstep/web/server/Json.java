package dev.lockstep.web.server;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteFeature;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Parses and writes JSON, enforcing the web server's nesting and memory limits. */
public final class Json {
  /**
   * The JSON content type. It has no charset parameter, because libSQL clients compare the whole
   * header value.
   */
  public static final String CONTENT_TYPE = "application/json";

  /** The estimated heap overhead per parsed JSON value, excluding its characters. */
  private static final int VALUE_BYTES = 96;

  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(WebLimits.JSON_DEPTH_MAX)
                  .maxNameLength(256)
                  .build())
          .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
          .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
          .disable(StreamWriteFeature.AUTO_CLOSE_CONTENT)
          .disable(StreamWriteFeature.FLUSH_PASSED_TO_STREAM)
          .build()
          .setRootValueSeparator(null);

  private Json() {}

  /** A generator that leaves the stream open when it is closed. */
  public static JsonGenerator generator(OutputStream out) throws IOException {
    return FACTORY.createGenerator(out);
  }

  static JsonObject parse(byte[] body, MemoryLease memory) throws HttpException {
    try (JsonParser parser = FACTORY.createParser(body)) {
      if (parser.nextToken() == JsonToken.START_OBJECT) {
        JsonObject object = readObject(parser, memory);
        if (parser.nextToken() == null) {
          return object;
        }
      }
      throw HttpException.badRequest("the body must be one JSON object");
    } catch (IOException e) {
      String reason =
          e instanceof JsonProcessingException syntax
              ? syntax.getOriginalMessage()
              : e.getMessage();
      throw HttpException.badRequest("the body is not valid JSON: " + reason);
    }
  }

  private static Object readValue(JsonParser parser, MemoryLease memory)
      throws IOException, HttpException {
    memory.take(VALUE_BYTES);
    return switch (parser.currentToken()) {
      case START_OBJECT -> readObject(parser, memory);
      case START_ARRAY -> readArray(parser, memory);
      case VALUE_STRING -> parser.getText();
      case VALUE_NUMBER_INT -> parser.getNumberValue();
      case VALUE_NUMBER_FLOAT -> parser.getDoubleValue();
      case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
      default -> null;
    };
  }

  private static JsonObject readObject(JsonParser parser, MemoryLease memory)
      throws IOException, HttpException {
    Map<String, Object> fields = new HashMap<>(4);
    for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
      parser.nextToken();
      fields.put(name, readValue(parser, memory));
    }
    return new JsonObject(fields);
  }

  private static List<Object> readArray(JsonParser parser, MemoryLease memory)
      throws IOException, HttpException {
    List<Object> values = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      values.add(readValue(parser, memory));
    }
    return values;
  }
}
