package dev.lockstep.server.command;

import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.sql.file.EmptyDatabase;
import dev.lockstep.sql.runtime.function.RandomKey;
import dev.lockstep.sql.runtime.value.Collation;

/**
 * Gives a new database its format, its kind and its settings at once. It takes effect only as the
 * first command of a log. So the first leader's choice stands, and a database that an older version
 * has begun is never taken for a new one.
 *
 * @param entryFormat the database's format, in which this entry is written too
 * @param randomKey the key for generating random numbers
 */
public record FoundDatabase(
    String database, int entryFormat, RandomKey randomKey, EmptyDatabase content)
    implements Command {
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
    out.writeString(content.collation().locale());
  }

  static FoundDatabase decode(String database, int format, WireReader in) {
    RandomKey key = RaiseFormat.readKey(in);
    boolean standardMode = in.readBoolean();
    Collation collation = new Collation(in.readString(Limits.NAME_BYTES_MAX, "bytes of a locale"));
    return new FoundDatabase(database, format, key, new EmptyDatabase(standardMode, collation));
  }
}
