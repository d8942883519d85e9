package dev.lockstep.server.command;

import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;

/**
 * Sets the replicas' clock, which otherwise never moves back. An operator uses this command after a
 * write was stamped with a time in the future.
 */
public record SetClock(String database, long clockMillis) implements Command {
  /** The version of the Raft log format that introduced this command. */
  public static final int FORMAT = 2;

  @Override
  public long clockAfter(long beforeMillis) {
    return clockMillis;
  }

  @Override
  public CommandType type() {
    return CommandType.SET_CLOCK;
  }

  @Override
  public int entryFormat() {
    return FORMAT;
  }

  @Override
  public void encodeBody(WireWriter out) {
    out.writeVarLong(clockMillis);
  }

  static SetClock decode(String database, WireReader in) {
    return new SetClock(database, in.readNonNegativeLong("clock"));
  }
}
