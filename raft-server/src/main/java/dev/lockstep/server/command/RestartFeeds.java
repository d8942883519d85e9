package dev.lockstep.server.command;

import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.sql.feed.Feed;

/**
 * Empties all feeds and moves their positions up to the clock. A node that recovers from quorum
 * loss proposes this command, because consumers may have seen commits that the node never got.
 */
public record RestartFeeds(String database, long clockMillis) implements Command {
  @Override
  public CommandType type() {
    return CommandType.RESTART_FEEDS;
  }

  @Override
  public int entryFormat() {
    return Feed.FORMAT;
  }

  @Override
  public void encodeBody(WireWriter out) {
    out.writeVarLong(clockMillis);
  }

  static RestartFeeds decode(String database, WireReader in) {
    return new RestartFeeds(database, in.readNonNegativeLong("clock"));
  }
}
