package dev.lockstep.web.hrana;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.lockstep.web.server.HttpException;
import dev.lockstep.web.server.JsonContent;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Objects;

/**
 * An SQL error in the format that libSQL clients expect.
 *
 * @param code the name of SQLite's primary result code, where SQLite has one that fits
 */
record HranaError(String message, String code, String sqlState) implements JsonContent {
  static final String WRONG_ARGUMENTS = "07001";
  static final String NOT_SUPPORTED = "0AL01";
  static final String OUT_OF_RANGE = "22003";
  static final String NO_TRANSACTION = "25P01";
  static final String INVALID_SQL_ID = "26000";
  static final String SYNTAX_ERROR = "42601";
  static final String OUT_OF_MEMORY = "53200";
  static final String TOO_LARGE = "54000";
  static final String APPLIED_RESULT_LOST = "54L01";
  static final String WRONG_STATE = "55000";
  static final String CANCELLED = "57014";
  static final String TERMINATED = "57P01";

  private static final int SQLITE_TOOBIG = 18;
  private static final int SQLITE_CONSTRAINT = 19;
  private static final int SQLITE_MISMATCH = 20;

  static HranaError of(SQLException failure) {
    return new HranaError(
        String.valueOf(failure.getMessage()), codeOf(failure), sqlStateOf(failure));
  }

  static String sqlStateOf(SQLException failure) {
    return Objects.requireNonNullElse(failure.getSQLState(), "HY000");
  }

  /**
   * Whether the transaction was rolled back because of a serialization failure or deadlock, and may
   * succeed if retried.
   */
  static boolean isConflict(SQLException failure) {
    return sqlStateOf(failure).equals("40001") || sqlStateOf(failure).equals("40P01");
  }

  /**
   * Converts a memory-limit error into an SQL error for the current statement. The HTTP request
   * must not fail as a whole, because earlier statements may have been applied.
   */
  static SQLException outOfMemory(HttpException refusal) {
    return new SQLException(
        refusal.getMessage(), refusal.status() == 413 ? TOO_LARGE : OUT_OF_MEMORY);
  }

  private static String codeOf(SQLException failure) {
    return switch (sqlStateOf(failure)) {
      case "08007" -> "OUTCOME_UNKNOWN";
      case APPLIED_RESULT_LOST -> "APPLIED_RESULT_LOST";
      case "40001", "40P01", "53300", "55P03" -> "SQLITE_BUSY";
      case "25P02", "25P03", "25P04", "25L01", TERMINATED -> "SQLITE_ABORT";
      case "25006" -> "SQLITE_READONLY";
      case "28000", "28P01", "42501" -> "SQLITE_AUTH";
      case "08001", "08003", "08006" -> "SQLITE_CANTOPEN";
      case "53100" -> "SQLITE_FULL";
      case OUT_OF_MEMORY -> "SQLITE_NOMEM";
      case TOO_LARGE -> "SQLITE_TOOBIG";
      case CANCELLED -> "SQLITE_INTERRUPT";
      case WRONG_ARGUMENTS -> "SQLITE_RANGE";
      default ->
          nameOf(sqlStateOf(failure).startsWith("23") ? SQLITE_CONSTRAINT : failure.getErrorCode());
    };
  }

  private static String nameOf(int resultCode) {
    return switch (resultCode) {
      case SQLITE_TOOBIG -> "SQLITE_TOOBIG";
      case SQLITE_CONSTRAINT -> "SQLITE_CONSTRAINT";
      case SQLITE_MISMATCH -> "SQLITE_MISMATCH";
      default -> "SQLITE_ERROR";
    };
  }

  @Override
  public void writeTo(JsonGenerator json) throws IOException {
    json.writeStartObject();
    json.writeStringField("message", message + " (SQLSTATE " + sqlState + ")");
    json.writeStringField("code", code);
    json.writeStringField("sqlstate", sqlState);
    json.writeEndObject();
  }
}
