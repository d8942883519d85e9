package dev.lockstep.server.command;

import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;

/**
 * Sets the clock of the replicas, which otherwise never goes back: for an operator, after a write
 * with a clock that was ahead.
 */
public record SetClock(String database, long clockMillis) implements Command {
  /** The first log format with this command. */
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
