package dev.lockstep.protocol.scram;

import dev.lockstep.protocol.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Map;

/**
 * The client side of a SCRAM login (RFC 5802), which never sends the password. Each instance serves
 * one login.
 */
public final class ScramClient {
  private static final int NONCE_BYTES = 18;

  private final ScramPassword password;
  private final String header;
  private final byte[] binding;
  private final String nonce;
  private byte[] expectedSignature;

  /**
   * Starts a login.
   *
   * @param binding the {@link ChannelBinding} of the TLS connection, or null without TLS
   */
  public ScramClient(ScramPassword password, byte[] binding) {
    this(password, binding, Base64.getEncoder().encodeToString(ScramVerifier.random(NONCE_BYTES)));
  }

  /**
   * Starts a login with a password given as a string. Unlike with a shared {@code ScramPassword},
   * the salted hash is not reused by later logins.
   */
  public ScramClient(String password, byte[] binding) {
    this(new ScramPassword(password), binding);
  }

  ScramClient(ScramPassword password, byte[] binding, String nonce) {
    this.password = password;
    // The SCRAM flag "y" says that the client supports channel binding but is connected without
    // TLS. A node that receives this flag over TLS knows that a man in the middle has stripped the
    // encryption.
    this.header = binding == null ? "y,," : "p=" + ChannelBinding.TYPE + ",,";
    this.binding = binding == null ? new byte[0] : binding;
    this.nonce = nonce;
  }

  /** Returns the client-first message. The user name is omitted because {@code Hello} has it. */
  public String first() {
    return header + firstBare();
  }

  private String firstBare() {
    return "n=,r=" + nonce;
  }

  /**
   * Answers the node's challenge. Takes a few milliseconds.
   *
   * @throws ProtocolException if the challenge is malformed, or weak enough to expose the password
   */
  public String answer(String challenge) {
    Map<String, String> parts = ScramServer.attributes(challenge);
    String together = parts.getOrDefault("r", "");
    if (!together.startsWith(nonce) || together.length() == nonce.length()) {
      throw new ProtocolException("the challenge is not for this login");
    }
    byte[] salt;
    int iterations;
    try {
      salt = Base64.getDecoder().decode(parts.getOrDefault("s", ""));
      iterations = Integer.parseInt(parts.getOrDefault("i", ""));
    } catch (IllegalArgumentException e) {
      throw new ProtocolException("the challenge is malformed");
    }
    if (iterations < ScramVerifier.ITERATIONS_MIN || iterations > ScramVerifier.ITERATIONS_MAX) {
      throw new ProtocolException("the challenge asks for " + iterations + " iterations");
    }
    byte[] salted = password.salted(salt, iterations);
    String last = "c=" + ScramServer.bound(header, binding) + ",r=" + together;
    String all = firstBare() + "," + challenge + "," + last;
    byte[] clientKey = ScramVerifier.hmac(salted, "Client Key");
    byte[] signature = ScramVerifier.hmac(ScramVerifier.hash(clientKey), all);
    expectedSignature = ScramVerifier.hmac(ScramVerifier.hmac(salted, "Server Key"), all);
    return last
        + ",p="
        + Base64.getEncoder().encodeToString(ScramVerifier.xor(clientKey, signature));
  }

  /**
   * Returns whether the server's signature is valid, which proves that the node knows the user's
   * stored password hash.
   */
  public boolean isProof(String signature) {
    return expectedSignature != null
        && MessageDigest.isEqual(
            ("v=" + Base64.getEncoder().encodeToString(expectedSignature))
                .getBytes(StandardCharsets.UTF_8),
            signature.getBytes(StandardCharsets.UTF_8));
  }
}
