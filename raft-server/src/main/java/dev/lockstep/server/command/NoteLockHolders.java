package dev.lockstep.server.command;

import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.sql.runtime.FirstFormat;
import java.util.ArrayList;
import java.util.List;

/**
 * Tells the next leader which open transactions have locked rows, so that it lets them go first. It
 * replaces the previous note, and changes nothing in the database.
 *
 * @param seeds the random seeds of these transactions, which a resumption keeps
 */
public record NoteLockHolders(String database, List<Long> seeds) implements Command {
  public static final int SEEDS_MAX = 10_000;

  public NoteLockHolders {
    seeds = List.copyOf(seeds);
  }

  @Override
  public long clockMillis() {
    return 0;
  }

  @Override
  public CommandType type() {
    return CommandType.NOTE_LOCK_HOLDERS;
  }

  @Override
  public int entryFormat() {
    return FirstFormat.LOCK_HOLDERS;
  }

  @Override
  public void encodeBody(WireWriter out) {
    out.writeVarInt(seeds.size());
    seeds.forEach(out::writeLong);
  }

  static NoteLockHolders decode(String database, WireReader in) {
    List<Long> seeds = new ArrayList<>();
    for (int left = in.readCount(SEEDS_MAX, "transactions"); left > 0; left--) {
      seeds.add(in.readLong());
    }
    return new NoteLockHolders(database, seeds);
  }
}
