package dev.lockstep.web.server;

import java.security.SecureRandom;
import java.util.Base64;

/** Generates unguessable random tokens. */
public final class RandomToken {
  private static final SecureRandom RANDOM = new SecureRandom();

  private RandomToken() {}

  /** Returns 128 random bits in URL-safe Base64, which needs no escaping in URLs or headers. */
  public static String next() {
    byte[] bits = new byte[16];
    RANDOM.nextBytes(bits);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bits);
  }
}
