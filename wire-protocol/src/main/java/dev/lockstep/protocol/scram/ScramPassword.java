package dev.lockstep.protocol.scram;

import java.util.Arrays;

/**
 * A password that caches its last salted hash, so that reconnecting after a failover does not
 * repeat the key derivation. Thread-safe.
 */
public final class ScramPassword {
  /** The SQLSTATE of a wrong password. */
  private static final String WRONG = "28P01";

  private static final String BYTE_ORDER_MARK = "\uFEFF";

  private final String password;
  private volatile Salted last;

  private record Salted(byte[] salt, int iterations, byte[] key) {}

  public ScramPassword(String password) {
    this.password = password;
  }

  /** Removes the byte order mark with which some editors begin a file. */
  public static String withoutMark(String password) {
    return password.startsWith(BYTE_ORDER_MARK) ? password.substring(1) : password;
  }

  public ScramPassword withoutMark() {
    return new ScramPassword(withoutMark(password));
  }

  /**
   * Whether a refused login should be tried again {@link #withoutMark}. The password is first tried
   * as it is, because version 0.4 made the mark a part of a password that was set from a file.
   */
  public boolean mayFailByMark(String sqlState) {
    return sqlState.equals(WRONG) && password.startsWith(BYTE_ORDER_MARK);
  }

  byte[] salted(byte[] salt, int iterations) {
    Salted known = last;
    if (known == null || known.iterations() != iterations || !Arrays.equals(known.salt(), salt)) {
      known = new Salted(salt, iterations, ScramVerifier.salted(password, salt, iterations));
      last = known;
    }
    return known.key();
  }

  /** Returns a placeholder that does not reveal the password. */
  @Override
  public String toString() {
    return "(password)";
  }
}
