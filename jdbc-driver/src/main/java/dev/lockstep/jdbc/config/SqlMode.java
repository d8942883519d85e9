package dev.lockstep.jdbc.config;

/** The values of the property {@code sqlMode}: the kind of database that a connection demands. */
public enum SqlMode {
  ANY,
  STANDARD,
  SQLITE
}
