package dev.lockstep.server.command;

import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.sql.runtime.function.RandomKey;
import dev.lockstep.sql.runtime.stored.InitialContent;

/**
 * Gives a new database its format, its kind and its settings at once. It takes effect only as the
 * first command of a log. So the first leader's choice stands, and a database that an older version
 * has begun is never taken for a new one.
 *
 * @param entryFormat the database's format, in which this entry is written too
 * @param randomKey the key for generating random numbers
 */
public record FoundDatabase(
    String database, int entryFormat, RandomKey randomKey, InitialContent content)
    implements Command {
  private static final int VIEW_BYTES_MAX = 4_096;

  @Override
  public CommandType type() {
    return CommandType.FOUND_DATABASE;
  }

  @Override
  public long clockMillis() {
    return 0;
  }

  @Override
  public void encodeBody(WireWriter out) {
    out.writeBytes(randomKey.bytes());
    out.writeBoolean(content.standardMode());
    out.writeString(content.collationView());
  }

  static FoundDatabase decode(String database, int format, WireReader in) {
    RandomKey key = RaiseFormat.readKey(in);
    boolean standardMode = in.readBoolean();
    String collationView = in.readString(VIEW_BYTES_MAX, "bytes of a collation's view");
    return new FoundDatabase(
        database, format, key, new InitialContent(standardMode, collationView));
  }
}
