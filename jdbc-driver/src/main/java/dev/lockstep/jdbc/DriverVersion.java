package dev.lockstep.jdbc;

/** The driver's name and version. */
final class DriverVersion {
  static final String NAME = "Lockstep JDBC Driver";
  static final int MAJOR = 0;
  static final int MINOR = 4;
  static final String TEXT = MAJOR + "." + MINOR + ".0";

  /** The JDBC version that the driver implements. */
  static final int JDBC_MAJOR = 4;

  static final int JDBC_MINOR = 3;

  private DriverVersion() {}
}
