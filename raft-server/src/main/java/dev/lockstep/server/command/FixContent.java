package dev.lockstep.server.command;

import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;

/**
 * Makes every replica keep a snapshot of its database at this log index for a while, so that the
 * replicas can be compared in full.
 */
public record FixContent(String database) implements Command {
  @Override
  public CommandType type() {
    return CommandType.FIX_CONTENT;
  }

  @Override
  public long clockMillis() {
    return 0;
  }

  @Override
  public void encodeBody(WireWriter out) {}

  static FixContent decode(String database, WireReader in) {
    return new FixContent(database);
  }
}
