package dev.lockstep.protocol.scram;

import java.util.Arrays;

/**
 * A password that caches its last salted hash, so that reconnecting after a failover does not
 * repeat the key derivation. Thread-safe.
 */
public final class ScramPassword {
  private final String password;
  private volatile Salted last;

  private record Salted(byte[] salt, int iterations, byte[] key) {}

  public ScramPassword(String password) {
    this.password = password;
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
