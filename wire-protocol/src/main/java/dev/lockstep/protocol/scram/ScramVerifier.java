package dev.lockstep.protocol.scram;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The stored form of a password: sufficient to verify a login, but not to log in (SCRAM-SHA-256,
 * RFC 5802 and 7677). The text format is PostgreSQL's.
 *
 * @param iterations how often the password is hashed
 * @param salt the random salt, unique to this verifier
 */
public record ScramVerifier(int iterations, byte[] salt, byte[] storedKey, byte[] serverKey) {
  /** The SASL name of the authentication mechanism. */
  public static final String MECHANISM = "SCRAM-SHA-256";

  /**
   * A marker in a node's list of authentication mechanisms. It tells the client to log in with the
   * node's own secret instead of a user's password. A node sends the marker only if it is private
   * to one process (embedded) and has no user accounts.
   */
  public static final String NODE_SECRET = "NODE-SECRET";

  /**
   * The lowest hash iteration count accepted from a server. Fewer iterations would make it cheap to
   * guess the password by brute force.
   */
  public static final int ITERATIONS_MIN = 4_096;

  /** The highest iteration count accepted from a server, which bounds the client's CPU time. */
  public static final int ITERATIONS_MAX = 1_000_000;

  private static final int SALT_BYTES = 16;
  private static final int KEY_BYTES = 32;
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final Pattern FORM =
      Pattern.compile(
          "SCRAM-SHA-256\\$(\\d{4,7}):([A-Za-z0-9+/=]+)\\$([A-Za-z0-9+/=]+):([A-Za-z0-9+/=]+)");

  /** Derives a verifier from a password and a new random salt. Takes a few milliseconds. */
  public static ScramVerifier of(String password) {
    return of(password, random(SALT_BYTES), ITERATIONS_MIN);
  }

  static ScramVerifier of(String password, byte[] salt, int iterations) {
    byte[] salted = salted(password, salt, iterations);
    return new ScramVerifier(
        iterations, salt, hash(hmac(salted, "Client Key")), hmac(salted, "Server Key"));
  }

  /** Returns a verifier with random keys, which no known password matches. */
  public static ScramVerifier ofNobody() {
    return new ScramVerifier(
        ITERATIONS_MIN, random(SALT_BYTES), random(KEY_BYTES), random(KEY_BYTES));
  }

  /**
   * Returns a fake verifier for a user that does not exist. The same user name always gets the same
   * salt, as a real user would. An attacker therefore cannot tell from the login challenge which
   * users exist.
   *
   * @param secret a secret shared by all nodes and unknown to clients
   */
  public static ScramVerifier ofUnknown(String user, byte[] secret) {
    // HMAC needs a non-empty key. The secret is empty only until the first user is created, so a
    // fixed key is safe: there are no user names to hide yet.
    byte[] key = secret.length == 0 ? new byte[1] : secret;
    byte[] salt = Arrays.copyOf(hmac(key, user), SALT_BYTES);
    return new ScramVerifier(ITERATIONS_MIN, salt, random(KEY_BYTES), random(KEY_BYTES));
  }

  /** Parses the output of {@link #toText}, or returns null if the text is malformed. */
  public static ScramVerifier parse(String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      return null;
    }
    try {
      Base64.Decoder decoder = Base64.getDecoder();
      ScramVerifier verifier =
          new ScramVerifier(
              Integer.parseInt(parts.group(1)),
              decoder.decode(parts.group(2)),
              decoder.decode(parts.group(3)),
              decoder.decode(parts.group(4)));
      return verifier.iterations >= ITERATIONS_MIN
              && verifier.iterations <= ITERATIONS_MAX
              && verifier.storedKey.length == KEY_BYTES
              && verifier.serverKey.length == KEY_BYTES
          ? verifier
          : null;
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  /** Formats this verifier as {@code SCRAM-SHA-256$iterations:salt$storedKey:serverKey}. */
  public String toText() {
    Base64.Encoder encoder = Base64.getEncoder();
    return MECHANISM
        + "$"
        + iterations
        + ":"
        + encoder.encodeToString(salt)
        + "$"
        + encoder.encodeToString(storedKey)
        + ":"
        + encoder.encodeToString(serverKey);
  }

  /** Returns only the mechanism name, so that the salt and keys cannot end up in logs. */
  @Override
  public String toString() {
    return MECHANISM;
  }

  /** Computes one block of PBKDF2, the function that RFC 5802 calls {@code Hi}. */
  static byte[] salted(String password, byte[] salt, int iterations) {
    Mac mac = mac(prepared(password));
    mac.update(salt);
    byte[] block = mac.doFinal(new byte[] {0, 0, 0, 1});
    byte[] result = block.clone();
    for (int i = 1; i < iterations; i++) {
      block = mac.doFinal(block);
      for (int b = 0; b < result.length; b++) {
        result[b] ^= block[b];
      }
    }
    return result;
  }

  /**
   * Normalizes the password's spaces and Unicode form, the essential part of SASLprep (RFC 4013).
   */
  private static byte[] prepared(String password) {
    String text = Normalizer.normalize(password.replaceAll("\\p{Zs}", " "), Normalizer.Form.NFKC);
    // The JDK rejects an empty HMAC key. A single zero byte is equivalent, because HMAC pads its
    // key with zeros.
    return text.isEmpty() ? new byte[1] : text.getBytes(StandardCharsets.UTF_8);
  }

  static byte[] hmac(byte[] key, String message) {
    return mac(key).doFinal(message.getBytes(StandardCharsets.UTF_8));
  }

  static byte[] hash(byte[] bytes) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(bytes);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  static byte[] xor(byte[] a, byte[] b) {
    byte[] result = new byte[a.length];
    for (int i = 0; i < a.length; i++) {
      result[i] = (byte) (a[i] ^ b[i]);
    }
    return result;
  }

  static byte[] random(int bytes) {
    byte[] random = new byte[bytes];
    RANDOM.nextBytes(random);
    return random;
  }

  private static Mac mac(byte[] key) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, "HmacSHA256"));
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
