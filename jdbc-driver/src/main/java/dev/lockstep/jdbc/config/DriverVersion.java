package dev.lockstep.jdbc.config;

/** The driver's name and version. */
public final class DriverVersion {
  static final String NAME = "Lockstep JDBC Driver";
  public static final int MAJOR = 0;
  public static final int MINOR = 5;
  public static final String TEXT = MAJOR + "." + MINOR + ".0";

  /** The JDBC version that the driver implements. */
  static final int JDBC_MAJOR = 4;

  static final int JDBC_MINOR = 3;

  private DriverVersion() {}
}
