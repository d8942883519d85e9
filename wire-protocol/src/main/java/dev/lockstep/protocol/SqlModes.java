package dev.lockstep.protocol;

/**
 * Protocol constants for the standard SQL mode, an optional database setting that makes SQLite
 * follow the SQL standard more closely.
 */
public final class SqlModes {

  /**
   * The name of a property in the client's {@code Hello} message. Its value, "true" or "false",
   * says whether the client's settings are compatible with the standard SQL mode. When the database
   * switches its mode, clients that sent this property are made to reconnect, so that they learn
   * the new mode.
   */
  public static final String SUPPORTS_STANDARD = "supportsStandardMode";

  /**
   * The SQLSTATE for statements that were rejected because the schema changed. They had no effect,
   * so the client can resend them as a new request.
   */
  public static final String SCHEMA_CHANGED = "55L01";

  /**
   * The error message for a client whose date and time settings are incompatible with the standard
   * SQL mode.
   */
  public static final String NEEDS_UTC =
      "the standard SQL mode stores dates and times as texts in UTC: connect without the"
          + " properties timeZone, dateTimeFormat and dateTimePattern";

  private SqlModes() {}
}
