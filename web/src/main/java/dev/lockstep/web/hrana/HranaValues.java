package dev.lockstep.web.hrana;

import com.fasterxml.jackson.core.Base64Variant;
import com.fasterxml.jackson.core.Base64Variants;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.lockstep.jdbc.RawResult;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.JsonObject;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Base64;
import java.util.List;

/** Converts SQLite values and column descriptions to and from the JSON of the Hrana protocol. */
public final class HranaValues {
  /** Base64 without padding, because libSQL's Go client decodes a padded blob as nil. */
  private static final Base64Variant BASE64 =
      Base64Variants.MIME_NO_LINEFEEDS.withWritePadding(false);

  /** A number with PostgreSQL's text for it, such as {@code 12.50}, or {@code t} for a boolean. */
  record NumberWithText(Number number, String text) {}

  private HranaValues() {}

  public static Object parse(JsonObject value) throws HttpException {
    return switch (value.string("type")) {
      case "null" -> null;
      case "integer" -> parseInteger(value.string("value"));
      case "float" -> finite(value.number("value"));
      case "text" -> value.string("value");
      case "blob" -> parseBlob(value.string("base64"));
      default ->
          throw HttpException.badRequest(
              "the type of a value must be null, integer, float, text or blob");
    };
  }

  private static Long parseInteger(String digits) throws HttpException {
    try {
      return Long.valueOf(digits);
    } catch (NumberFormatException e) {
      throw HttpException.badRequest("an integer must be a string of digits that fits 64 bits");
    }
  }

  private static Double finite(double number) throws HttpException {
    if (!Double.isFinite(number)) {
      throw HttpException.badRequest("a float must fit 64 bits");
    }
    return number;
  }

  private static byte[] parseBlob(String base64) throws HttpException {
    try {
      return Base64.getDecoder().decode(base64);
    } catch (IllegalArgumentException e) {
      throw HttpException.badRequest("a blob is not valid Base64");
    }
  }

  /**
   * Throws if the row has a value that JSON cannot represent. Called before any part of the row is
   * written.
   */
  static void checkRow(Object[] row) throws SQLException {
    for (Object value : row) {
      if (value instanceof Double real && !Double.isFinite(real)) {
        throw new SQLException(
            "the result has an infinite number, which JSON cannot express: cast it to TEXT",
            SqlState.NUMERIC_VALUE_OUT_OF_RANGE.code());
      }
    }
  }

  public static void writeRow(JsonGenerator json, Object[] row) throws IOException {
    json.writeStartArray();
    for (Object value : row) {
      json.writeStartObject();
      writeFields(json, value);
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void writeFields(JsonGenerator json, Object value) throws IOException {
    if (value instanceof NumberWithText both) {
      writeFields(json, both.number());
      json.writeStringField("text", both.text());
    } else if (value instanceof Long integer) {
      json.writeStringField("type", "integer");
      json.writeStringField("value", integer.toString());
    } else if (value instanceof Double real) {
      json.writeStringField("type", "float");
      json.writeNumberField("value", real);
    } else if (value instanceof String text) {
      json.writeStringField("type", "text");
      json.writeStringField("value", text);
    } else if (value instanceof byte[] blob) {
      json.writeStringField("type", "blob");
      json.writeFieldName("base64");
      json.writeBinary(BASE64, blob, 0, blob.length);
    } else {
      json.writeStringField("type", "null");
    }
  }

  /** Writes the names and declared types of a result's columns as the JSON array {@code cols}. */
  public static void writeColumns(JsonGenerator json, List<RawResult.Column> columns)
      throws IOException {
    json.writeArrayFieldStart("cols");
    for (RawResult.Column column : columns) {
      json.writeStartObject();
      json.writeStringField("name", column.name());
      json.writeStringField(
          "decltype",
          column.declaredType().isEmpty() ? null : StoredTypeName.shown(column.declaredType()));
      json.writeEndObject();
    }
    json.writeEndArray();
  }
}
