package dev.lockstep.protocol.scram;

import dev.lockstep.protocol.ProtocolException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/**
 * The server side of a SCRAM login (RFC 5802). It costs only a few HMACs, so it may run on an event
 * loop. Each instance serves one login and has a fresh nonce to prevent replay attacks.
 */
public final class ScramServer {
  private static final int NONCE_BYTES = 18;
  private static final int NONCE_CHARACTERS_MAX = 256;

  private final ScramVerifier verifier;
  private final byte[] binding;
  private final String ownNonce;
  private String header;
  private String soFar;
  private String nonce;

  /**
   * Starts a login.
   *
   * @param binding the {@link ChannelBinding} of the TLS connection, or null without TLS
   */
  public ScramServer(ScramVerifier verifier, byte[] binding) {
    this(verifier, binding, Base64.getEncoder().encodeToString(ScramVerifier.random(NONCE_BYTES)));
  }

  ScramServer(ScramVerifier verifier, byte[] binding, String ownNonce) {
    this.verifier = verifier;
    this.binding = binding;
    this.ownNonce = ownNonce;
  }

  /**
   * Processes the client-first message and returns the challenge.
   *
   * @throws ProtocolException if the message is malformed or appears to have been tampered with
   */
  public String challenge(String first) {
    int flagEnd = first.indexOf(',');
    int headerEnd = first.indexOf(',', flagEnd + 1);
    if (flagEnd < 0 || headerEnd < 0) {
      throw new ProtocolException("a login that begins with no " + ScramVerifier.MECHANISM);
    }
    String flag = first.substring(0, flagEnd);
    if (headerEnd != flagEnd + 1) {
      throw new ProtocolException("a login in another's name is not supported");
    }
    if (flag.equals("y") && binding != null) {
      throw new ProtocolException(
          "the client believes that this node has no TLS: somebody between the two has hidden it");
    }
    boolean binds = flag.equals("p=" + ChannelBinding.TYPE);
    if (binds ? binding == null : !flag.equals("y") && !flag.equals("n")) {
      throw new ProtocolException("channel binding that this connection does not have");
    }
    header = first.substring(0, headerEnd + 1);
    String bare = first.substring(headerEnd + 1);
    String clientNonce = attributes(bare).getOrDefault("r", "");
    if (bare.startsWith("m=")
        || clientNonce.isEmpty()
        || clientNonce.length() > NONCE_CHARACTERS_MAX) {
      throw new ProtocolException("a login that this node does not understand");
    }
    nonce = clientNonce + ownNonce;
    String challenge =
        "r="
            + nonce
            + ",s="
            + Base64.getEncoder().encodeToString(verifier.salt())
            + ",i="
            + verifier.iterations();
    soFar = bare + "," + challenge + ",";
    return challenge;
  }

  /**
   * Verifies the client-final message.
   *
   * @return the server signature, or null if the client's proof is wrong
   */
  public String check(String answer) {
    int proofAt = answer.lastIndexOf(",p=");
    if (soFar == null || proofAt < 0) {
      return null;
    }
    Map<String, String> parts = attributes(answer);
    byte[] proof;
    try {
      proof = Base64.getDecoder().decode(parts.getOrDefault("p", ""));
    } catch (IllegalArgumentException e) {
      return null;
    }
    String expectedBinding = bound(header, header.startsWith("p") ? binding : new byte[0]);
    if (!nonce.equals(parts.get("r"))
        || !expectedBinding.equals(parts.get("c"))
        || proof.length != verifier.storedKey().length) {
      return null;
    }
    String all = soFar + answer.substring(0, proofAt);
    // Allow only one attempt per challenge.
    soFar = null;
    byte[] clientKey = ScramVerifier.xor(proof, ScramVerifier.hmac(verifier.storedKey(), all));
    if (!MessageDigest.isEqual(ScramVerifier.hash(clientKey), verifier.storedKey())) {
      return null;
    }
    return "v=" + Base64.getEncoder().encodeToString(ScramVerifier.hmac(verifier.serverKey(), all));
  }

  /** Returns the SCRAM attribute {@code c}: the GS2 header and the channel binding in Base64. */
  static String bound(String header, byte[] binding) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.writeBytes(header.getBytes(StandardCharsets.UTF_8));
    bytes.writeBytes(binding);
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  /** Parses attributes of the form {@code a=…,b=…}. If a name repeats, its first value wins. */
  static Map<String, String> attributes(String message) {
    Map<String, String> attributes = new HashMap<>();
    for (String part : message.split(",", -1)) {
      int equals = part.indexOf('=');
      if (equals > 0) {
        attributes.putIfAbsent(part.substring(0, equals), part.substring(equals + 1));
      }
    }
    return attributes;
  }
}
