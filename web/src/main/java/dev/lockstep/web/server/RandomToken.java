package dev.lockstep.web.server;

import java.security.SecureRandom;
import java.util.Base64;

/** Makes texts that nobody can guess. */
public final class RandomToken {
  private static final SecureRandom RANDOM = new SecureRandom();

  private RandomToken() {}

  /** 128 random bits, in characters that URLs and headers take as they are. */
  public static String next() {
    byte[] bits = new byte[16];
    RANDOM.nextBytes(bits);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bits);
  }
}
