package dev.lockstep.cli.login;

import java.util.Properties;

/** Chooses the time zone of a command's connection, which is otherwise the local one. */
public final class SessionZone {
  private SessionZone() {}

  /** Returns a copy of the driver's properties that names a zone, such as Europe/Berlin. */
  public static Properties named(String zone, Properties properties) {
    Properties copy = new Properties();
    copy.putAll(properties);
    copy.setProperty("options", "-c TimeZone=" + zone);
    return copy;
  }

  /**
   * Returns the properties for a connection that converts no timestamps. A database whose
   * timestamps are in UTC would refuse it in another zone.
   */
  public static Properties utc(Properties properties) {
    return named("UTC", properties);
  }
}
