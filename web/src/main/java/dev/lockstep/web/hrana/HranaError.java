package dev.lockstep.web.hrana;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.lockstep.sql.runtime.error.SqlState;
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
  private static final int SQLITE_TOOBIG = 18;
  private static final int SQLITE_CONSTRAINT = 19;
  private static final int SQLITE_MISMATCH = 20;

  static HranaError of(SQLException failure) {
    return new HranaError(
        String.valueOf(failure.getMessage()), codeOf(failure), sqlStateOf(failure));
  }

  static String sqlStateOf(SQLException failure) {
    return Objects.requireNonNullElse(failure.getSQLState(), SqlState.GENERAL_ERROR.code());
  }

  /**
   * Whether the transaction was rolled back because of a serialization failure or deadlock, and may
   * succeed if retried.
   */
  static boolean isConflict(SQLException failure) {
    return sqlStateOf(failure).equals(SqlState.SERIALIZATION_FAILURE.code())
        || sqlStateOf(failure).equals(SqlState.DEADLOCK_DETECTED.code());
  }

  /**
   * Converts a memory-limit error into an SQL error for the current statement. The HTTP request
   * must not fail as a whole, because earlier statements may have been applied.
   */
  static SQLException outOfMemory(HttpException refusal) {
    return new SQLException(
        refusal.getMessage(),
        refusal.status() == 413
            ? SqlState.PROGRAM_LIMIT_EXCEEDED.code()
            : SqlState.OUT_OF_MEMORY.code());
  }

  private static String codeOf(SQLException failure) {
    return switch (SqlState.of(sqlStateOf(failure))) {
      case OUTCOME_UNKNOWN -> "OUTCOME_UNKNOWN";
      case APPLIED_RESULT_LOST -> "APPLIED_RESULT_LOST";
      case SERIALIZATION_FAILURE, DEADLOCK_DETECTED, TOO_MANY_CONNECTIONS, LOCK_NOT_AVAILABLE ->
          "SQLITE_BUSY";
      case IN_FAILED_TRANSACTION,
          IDLE_IN_TRANSACTION_TIMEOUT,
          TRANSACTION_TIMEOUT,
          BLOCKING_LIMIT_EXCEEDED,
          SNAPSHOT_TOO_OLD,
          ADMIN_SHUTDOWN ->
          "SQLITE_ABORT";
      case READ_ONLY_TRANSACTION -> "SQLITE_READONLY";
      case INVALID_AUTHORIZATION, INVALID_PASSWORD, INSUFFICIENT_PRIVILEGE -> "SQLITE_AUTH";
      case UNABLE_TO_CONNECT, CONNECTION_DOES_NOT_EXIST, CONNECTION_FAILURE -> "SQLITE_CANTOPEN";
      case DISK_FULL -> "SQLITE_FULL";
      case OUT_OF_MEMORY -> "SQLITE_NOMEM";
      case PROGRAM_LIMIT_EXCEEDED -> "SQLITE_TOOBIG";
      case QUERY_CANCELED -> "SQLITE_INTERRUPT";
      case WRONG_PARAMETER_COUNT -> "SQLITE_RANGE";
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
