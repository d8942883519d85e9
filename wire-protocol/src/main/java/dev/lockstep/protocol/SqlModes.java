package dev.lockstep.protocol;

/** What client and node tell each other about the standard SQL mode. */
public final class SqlModes {
  /** The first version of the protocol with the mode and with warnings. */
  public static final int VERSION = 3;

  /**
   * The property of Hello that says whether the client's settings suit the standard mode: "true" or
   * "false". A client that sends it is made to reconnect after the switch, to learn the new mode.
   */
  public static final String SUPPORTS_STANDARD = "supportsStandardMode";

  /** The SQLSTATE of statements that did nothing, and can be sent again as a new request. */
  public static final String SCHEMA_CHANGED = "55L01";

  /** Why a client's settings may not suit the standard mode. */
  public static final String NEEDS_UTC =
      "the standard SQL mode stores dates and times as texts in UTC: connect without the"
          + " properties timeZone, dateTimeFormat and dateTimePattern";

  private SqlModes() {}
}
