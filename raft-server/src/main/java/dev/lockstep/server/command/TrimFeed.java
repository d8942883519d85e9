package dev.lockstep.server.command;

import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.sql.runtime.FirstFormat;

/**
 * A log command that deletes a feed's changes up to a position, which becomes the new start of the
 * feed (its {@code start} row). The leader proposes this command for changes that are older than
 * the feed's retention period.
 */
public record TrimFeed(String database, String feed, long position) implements Command {
  @Override
  public long clockMillis() {
    return 0;
  }

  @Override
  public CommandType type() {
    return CommandType.TRIM_FEED;
  }

  @Override
  public int entryFormat() {
    return FirstFormat.FEEDS;
  }

  @Override
  public void encodeBody(WireWriter out) {
    out.writeString(feed);
    out.writeVarLong(position);
  }

  static TrimFeed decode(String database, WireReader in) {
    return new TrimFeed(
        database,
        in.readString(Limits.NAME_BYTES_MAX, "bytes of a feed's name"),
        in.readNonNegativeLong("position"));
  }
}
