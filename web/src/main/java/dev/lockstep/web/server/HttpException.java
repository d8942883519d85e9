package dev.lockstep.web.server;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.lockstep.sql.runtime.error.SqlState;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;

/** Ends a request with an error status and a JSON body that has a message and a code. */
public final class HttpException extends Exception implements JsonContent {
  private static final long serialVersionUID = 1L;

  /**
   * The SQLSTATE prefixes of failures that a retry may cure: a lost connection, a lost cursor, a
   * rollback, a lack of resources and a shutdown.
   */
  private static final List<String> TRANSIENT_STATES = List.of("08", "24", "40", "53", "57P");

  private final int status;
  private final String code;

  /** The SQLSTATE of an error from the cluster; null for other errors. */
  private final String sqlState;

  public HttpException(int status, String code, String message) {
    this(status, code, message, null);
  }

  private HttpException(int status, String code, String message, String sqlState) {
    super(message, null, false, false);
    this.status = status;
    this.code = code;
    this.sqlState = sqlState;
  }

  public static HttpException badRequest(String message) {
    return new HttpException(400, "BAD_REQUEST", message);
  }

  public static HttpException notFound() {
    return new HttpException(404, "NOT_FOUND", "there is nothing at this path");
  }

  public static HttpException tooLarge(String message) {
    return new HttpException(413, "TOO_LARGE", message);
  }

  public static HttpException unavailable(String message) {
    return new HttpException(503, "UNAVAILABLE", message);
  }

  /**
   * Restores the thread's interrupt flag and returns a 503 error. Request threads are interrupted
   * only when the web server shuts down.
   */
  public static HttpException interrupted() {
    Thread.currentThread().interrupt();
    return unavailable("the web port is closing");
  }

  static HttpException unauthorized(String message) {
    return new HttpException(401, "UNAUTHORIZED", message);
  }

  static HttpException forbidden(String message) {
    return new HttpException(403, "FORBIDDEN", message);
  }

  static HttpException tooManyLogins() {
    return new HttpException(429, "TOO_MANY_LOGINS", "too many failed logins: try again later");
  }

  /** Converts an error from the cluster to an HTTP error, choosing the status from the SQLSTATE. */
  public static HttpException ofSqlState(String sqlState, String message) {
    String state = Objects.requireNonNullElse(sqlState, SqlState.GENERAL_ERROR.code());
    HttpException kind;
    if (TRANSIENT_STATES.stream().anyMatch(state::startsWith)) {
      kind = unavailable(message);
    } else if (state.startsWith("28")) {
      kind = unauthorized(message);
    } else if (state.equals(SqlState.INVALID_CATALOG_NAME.code())) {
      kind = new HttpException(404, "NOT_FOUND", message);
    } else if (state.equals("72000")) {
      kind = new HttpException(410, "CHANGES_MISSED", message);
    } else {
      kind =
          state.equals(SqlState.INSUFFICIENT_PRIVILEGE.code())
              ? forbidden(message)
              : badRequest(message);
    }
    return new HttpException(kind.status, kind.code, message, state);
  }

  public int status() {
    return status;
  }

  @Override
  public void writeTo(JsonGenerator json) throws IOException {
    json.writeStartObject();
    json.writeStringField("message", getMessage());
    json.writeStringField("code", code);
    if (sqlState != null) {
      json.writeStringField("sqlstate", sqlState);
    }
    json.writeEndObject();
  }

  byte[] body() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator json = Json.generator(bytes)) {
      writeTo(json);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }
}
