package dev.lockstep.server.command;

import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.sql.runtime.FirstFormat;

/**
 * A log command that empties all change feeds and restarts them at a higher position, derived from
 * the current time. A node proposes it when it continues alone after a majority of the nodes was
 * lost. Consumers may have seen commits that only the lost nodes had, so they must not continue
 * from their saved positions.
 */
public record RestartFeeds(String database, long clockMillis) implements Command {
  @Override
  public CommandType type() {
    return CommandType.RESTART_FEEDS;
  }

  @Override
  public int entryFormat() {
    return FirstFormat.FEEDS;
  }

  @Override
  public void encodeBody(WireWriter out) {
    out.writeVarLong(clockMillis);
  }

  static RestartFeeds decode(String database, WireReader in) {
    return new RestartFeeds(database, in.readNonNegativeLong("clock"));
  }
}
