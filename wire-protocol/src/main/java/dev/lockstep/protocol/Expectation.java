package dev.lockstep.protocol;

/**
 * The kind of result that the application's call accepts. Checked before the statement takes
 * effect.
 */
public enum Expectation {
  /** Accepts either rows or an update count, as JDBC's {@code execute} does. */
  ANY(0),
  /** Requires a statement that returns rows, as JDBC's {@code executeQuery} does. */
  ROWS(1),
  /**
   * Requires a statement that returns no rows, as {@code executeUpdate} and {@code executeBatch}
   * do.
   */
  COUNT(2);

  private final int code;

  Expectation(int code) {
    this.code = code;
  }

  void encode(WireWriter out) {
    out.writeByte(code);
  }

  static Expectation decode(WireReader in) {
    int code = in.readByte();
    return switch (code) {
      case 0 -> ANY;
      case 1 -> ROWS;
      case 2 -> COUNT;
      default -> throw new ProtocolException("unknown expectation " + code);
    };
  }
}
