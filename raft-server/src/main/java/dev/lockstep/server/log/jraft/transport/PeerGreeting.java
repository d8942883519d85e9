package dev.lockstep.server.log.jraft.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;

/**
 * The first frame of a connection between members, which identifies the connecting member (the
 * caller). The reply holds the reason for a refusal, or an empty string.
 *
 * <p>If the cluster has a secret, the reply also holds a challenge. The caller then sends a nonce
 * and proof that it knows the secret, and gets a second reply with the other side's proof. The
 * final reply ends with strings that identify the cluster (its lineage) and the {@link
 * Incarnation}.
 *
 * @param cluster the caller's cluster id, which must match
 * @param group the name of the caller's log
 * @param host the caller's advertised host
 * @param port the caller's advertised port
 */
public record PeerGreeting(String cluster, String group, String host, int port) {
  /** The magic number that starts a greeting: "LSPR" in ASCII. The protocol version follows it. */
  private static final int MAGIC = 0x4C535052;

  private static final int VERSION = 1;
  private static final int TEXT_BYTES_MAX = 1_024;

  /** The maximum frame size during the handshake. */
  static final int FRAME_BYTES_MAX = 4_096;

  ByteBuf encode(ByteBufAllocator allocator) {
    ByteBuf frame = allocator.buffer(FRAME_BYTES_MAX);
    frame.writeInt(0).writeInt(MAGIC).writeByte(VERSION);
    writeText(frame, cluster);
    writeText(frame, group);
    writeText(frame, host);
    return finished(frame.writeShort(port));
  }

  /**
   * Decodes a greeting.
   *
   * @param in the complete content of the frame
   * @throws PeerProtocolException if the frame is not a greeting, or has a different protocol
   *     version
   */
  static PeerGreeting decode(ByteBuf in) throws PeerProtocolException {
    if (in.readableBytes() < Integer.BYTES + 1 || in.readInt() != MAGIC) {
      throw new PeerProtocolException("is not a member: it begins with something else");
    }
    int version = in.readUnsignedByte();
    if (version != VERSION) {
      throw new PeerProtocolException(
          "speaks version " + version + " of the members' protocol, this member " + VERSION);
    }
    PeerGreeting greeting =
        new PeerGreeting(readText(in), readText(in), readText(in), readPort(in));
    if (in.isReadable()) {
      throw new PeerProtocolException("sends a greeting that is too long");
    }
    return greeting;
  }

  /**
   * Any handshake frame after the initial greeting. Both sides send this type, so the meaning of
   * its strings depends on the sender.
   *
   * @param first from the accepting side, the reason for a refusal or an empty string; from the
   *     connecting side, its nonce
   * @param second a challenge or a proof of the cluster secret; empty if there is no secret
   * @param third the accepting side's capabilities and cluster identity, which older versions
   *     neither send nor read
   * @param fourth the accepting side's incarnation, which versions up to 0.4.0 neither send nor
   *     read
   */
  record Reply(String first, String second, String third, String fourth) {
    /** The capability flag for message checksums. */
    private static final String CHECKS = "crc32c";

    Reply(String first, String second) {
      this(first, second, "", "");
    }

    /** Creates the final reply to an accepted caller. */
    static Reply welcome(String proof, String lineage, Incarnation incarnation) {
      return new Reply("", proof, (CHECKS + " " + lineage).strip(), incarnation.text());
    }

    boolean checks() {
      return third.startsWith(CHECKS);
    }

    /**
     * Returns the string that identifies the sender's cluster; see {@link ClusterIdentityCheck}.
     */
    String lineage() {
      return checks() ? third.substring(CHECKS.length()).strip() : third;
    }

    ByteBuf encode(ByteBufAllocator allocator) {
      ByteBuf frame = allocator.buffer(FRAME_BYTES_MAX);
      writeText(frame.writeInt(0), first);
      if (!second.isEmpty() || !third.isEmpty()) {
        writeText(frame, second);
      }
      if (!third.isEmpty()) {
        writeText(frame, third);
      }
      if (!fourth.isEmpty()) {
        writeText(frame, fourth);
      }
      return finished(frame);
    }

    static Reply decode(ByteBuf in) throws PeerProtocolException {
      return new Reply(readText(in), readOptional(in), readOptional(in), readOptional(in));
    }

    private static String readOptional(ByteBuf in) throws PeerProtocolException {
      return in.isReadable() ? readText(in) : "";
    }
  }

  private static ByteBuf finished(ByteBuf frame) {
    return frame.setInt(0, frame.readableBytes() - PeerMessage.LENGTH_BYTES);
  }

  private static void writeText(ByteBuf out, String text) {
    byte[] bytes = text.getBytes(UTF_8);
    int length = Math.min(bytes.length, TEXT_BYTES_MAX);
    out.writeShort(length).writeBytes(bytes, 0, length);
  }

  private static String readText(ByteBuf in) throws PeerProtocolException {
    int length = in.readableBytes() < Short.BYTES ? -1 : in.readUnsignedShort();
    if (length < 0 || length > TEXT_BYTES_MAX || length > in.readableBytes()) {
      throw new PeerProtocolException("sends an incomplete greeting");
    }
    return in.readCharSequence(length, UTF_8).toString();
  }

  private static int readPort(ByteBuf in) throws PeerProtocolException {
    if (in.readableBytes() < Short.BYTES) {
      throw new PeerProtocolException("sends a greeting without its port");
    }
    return in.readUnsignedShort();
  }
}
