package dev.lockstep.server.command;

import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.sql.function.RandomKey;

/**
 * Says that all members read a newer format: from this entry on the log may hold what only that
 * format has. Written by the leader, which has asked each member of the list.
 *
 * @param agreed the format from now on; a smaller one than before changes nothing
 * @param randomKey from which random numbers are drawn from now on, if there is no key yet; null
 *     for none. Made by the leader, from a secure source: {@link RandomKey#draw}.
 */
public record RaiseFormat(String database, int agreed, RandomKey randomKey) implements Command {
  /** The highest possible format, since an entry stores its format in one byte. */
  private static final int FORMAT_MAX = 255;

  private static final int FORMAT_WITH_KEY = 2;

  /** Creates the command without a random key. */
  public RaiseFormat(String database, int agreed) {
    this(database, agreed, null);
  }

  /**
   * Whether a log entry raises the format: it may be of the new one, which is not agreed on before
   * it is applied.
   */
  public static boolean isEntry(byte[] entry) {
    WireReader in = new WireReader(entry);
    in.readByte();
    return in.readByte() == CommandType.RAISE_FORMAT.code();
  }

  @Override
  public CommandType type() {
    return CommandType.RAISE_FORMAT;
  }

  @Override
  public long clockMillis() {
    return 0;
  }

  @Override
  public int entryFormat() {
    return randomKey == null ? 1 : FORMAT_WITH_KEY;
  }

  @Override
  public void encodeBody(WireWriter out) {
    out.writeVarInt(agreed);
    if (randomKey != null) {
      out.writeBytes(randomKey.bytes());
    }
  }

  static RaiseFormat decode(String database, WireReader in) {
    int agreed = in.readNonNegativeInt(FORMAT_MAX, "format");
    if (in.remaining() == 0) {
      return new RaiseFormat(database, agreed);
    }
    byte[] key = in.readBytes(RandomKey.BYTES, "bytes of a key");
    if (key.length != RandomKey.BYTES) {
      throw new ProtocolException("a key of " + key.length + " bytes");
    }
    return new RaiseFormat(database, agreed, new RandomKey(key));
  }
}
