package dev.lockstep.server.log.jraft.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A shared secret with which members authenticate each other without TLS. Both sides prove that
 * they know it, without sending it. Thread-safe.
 */
public final class PeerSecret {
  private static final String ALGORITHM = "HmacSHA256";
  private static final int NONCE_BYTES = 32;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final SecretKeySpec key;

  private PeerSecret(SecretKeySpec key) {
    this.key = key;
  }

  /**
   * Creates a secret from a string.
   *
   * @param text a non-empty string that all members of the cluster share
   */
  public static PeerSecret of(String text) {
    return new PeerSecret(new SecretKeySpec(text.getBytes(UTF_8), ALGORITHM));
  }

  /** Returns a random secret, for a member that must accept no peers. */
  public static PeerSecret ofNobody() {
    return of(newNonce());
  }

  /**
   * The side of a connection that proves the secret. The side is part of the signed data, which
   * prevents reflection attacks.
   */
  enum Side {
    CALLER,
    CALLED
  }

  /**
   * The handshake data that both sides sign, so that a proof cannot be replayed on another
   * connection.
   *
   * @param greeting the connecting member's identity
   * @param called the accepting member's advertised address
   * @param challenge a random value chosen by the accepting member for this connection
   * @param nonce a random value chosen by the connecting member for this connection
   */
  record Meeting(PeerGreeting greeting, String called, String challenge, String nonce) {}

  /** Returns a cryptographically random nonce. */
  static String newNonce() {
    byte[] nonce = new byte[NONCE_BYTES];
    RANDOM.nextBytes(nonce);
    return HexFormat.of().formatHex(nonce);
  }

  String proof(Side side, Meeting meeting) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      PeerGreeting greeting = meeting.greeting;
      // Length prefixes make the encoding unambiguous.
      for (String text :
          new String[] {
            side.name(),
            meeting.challenge,
            meeting.nonce,
            meeting.called,
            greeting.cluster(),
            greeting.group(),
            greeting.host()
          }) {
        out.writeUTF(text);
      }
      out.writeInt(greeting.port());
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(key);
      return HexFormat.of().formatHex(mac.doFinal(bytes.toByteArray()));
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has " + ALGORITHM, e);
    }
  }

  boolean isProof(String proof, Side side, Meeting meeting) {
    return MessageDigest.isEqual(proof.getBytes(UTF_8), proof(side, meeting).getBytes(UTF_8));
  }
}
