package dev.lockstep.server.state;

/** Signals that stored data or a cluster uses a format that only a newer Lockstep can read. */
public final class NewerFormatException extends StateException {
  private static final long serialVersionUID = 1L;

  private NewerFormatException(String message) {
    super(message);
  }

  /**
   * Checks that this version can read a format.
   *
   * @param what the name of the data being checked, for the error message
   * @param formatMax the newest readable format
   * @throws NewerFormatException if {@code format} is greater than {@code formatMax}
   */
  public static void check(String what, int format, int formatMax) {
    if (format > formatMax) {
      String version = NewerFormatException.class.getPackage().getImplementationVersion();
      throw new NewerFormatException(
          what
              + " is of format "
              + format
              + ", and this Lockstep"
              + (version == null ? "" : " " + version)
              + " reads up to format "
              + formatMax
              + ": it needs a newer version, such as the one that made it");
    }
  }
}
