package dev.lockstep.server.command;

import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.sql.runtime.FirstFormat;

/**
 * Sets the replicas' clock, which otherwise never moves back. An operator uses this command after a
 * write was stamped with a time in the future.
 */
public record SetClock(String database, long clockMillis) implements Command {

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
    return FirstFormat.SET_CLOCK;
  }

  @Override
  public void encodeBody(WireWriter out) {
    out.writeVarLong(clockMillis);
  }

  static SetClock decode(String database, WireReader in) {
    return new SetClock(database, in.readNonNegativeLong("clock"));
  }
}
