package dev.lockstep.testkit.postgres;

import java.time.ZoneId;
import java.util.TimeZone;

/** The time zones in which scripts are recorded. */
enum Zone {
  UTC("UTC", "> "),
  BERLIN("Europe/Berlin", "Berlin> "),
  LOS_ANGELES("America/Los_Angeles", "Los Angeles> ");

  private final String id;

  /** Begins each line of a record. */
  final String mark;

  Zone(String id, String mark) {
    this.id = id;
    this.mark = mark;
  }

  /** Makes this the JVM's zone, and so that of new sessions. {@link InUtc} undoes that. */
  void enter() {
    TimeZone.setDefault(TimeZone.getTimeZone(ZoneId.of(id)));
  }
}
