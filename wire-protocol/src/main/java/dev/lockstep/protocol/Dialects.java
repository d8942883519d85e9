package dev.lockstep.protocol;

import java.util.Map;

/** Protocol constants for the connection property {@code dialect}. */
public final class Dialects {
  /** The first protocol version whose nodes know dialects. Older nodes ignore the property. */
  public static final int VERSION = 5;

  /** The property in the client's {@code Hello} message. Absent for the default dialect. */
  public static final String PROPERTY = "dialect";

  public static final String POSTGRESQL = "postgresql";

  private Dialects() {}

  /** Whether the properties of a {@code Hello} message ask for PostgreSQL's defaults. */
  public static boolean isPostgresql(Map<String, String> properties) {
    return POSTGRESQL.equals(properties.get(PROPERTY));
  }
}
