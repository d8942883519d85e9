package dev.lockstep.protocol;

/**
 * The kind of result (rows or an update count) that the calling JDBC method requires. A statement
 * of the wrong kind is rejected before it takes effect.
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
