package dev.lockstep.server.command;

import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.function.RandomKey;

/**
 * Switches the cluster to a newer log format, which later entries may then use. The leader proposes
 * this command after every member has confirmed that it reads the format.
 *
 * @param agreed the new format; ignored if lower than the current format
 * @param randomKey the key for generating random numbers from now on, unless the database already
 *     has a key; or null. The leader creates it securely with {@link RandomKey#draw}.
 */
public record RaiseFormat(String database, int agreed, RandomKey randomKey) implements Command {
  /** The highest possible format, since an entry stores its format in one byte. */
  private static final int FORMAT_MAX = 255;

  /**
   * Creates a command that only raises the log format, and does not set the key from which SQL
   * functions generate random numbers.
   */
  public RaiseFormat(String database, int agreed) {
    this(database, agreed, null);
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
    return randomKey == null ? 1 : FirstFormat.RANDOM_KEY;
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
    return new RaiseFormat(database, agreed, readKey(in));
  }

  static RandomKey readKey(WireReader in) {
    byte[] key = in.readBytes(RandomKey.BYTES, "bytes of a key");
    if (key.length != RandomKey.BYTES) {
      throw new ProtocolException("a key of " + key.length + " bytes");
    }
    return new RandomKey(key);
  }
}
