package dev.lockstep.server.command;

import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import java.util.Arrays;

/**
 * A log command that makes the replicas check that their data is still identical. It is unrelated
 * to SQLite's WAL checkpoints. Each replica computes one hash of all command results so far, and
 * another of a range of rows. The replicas then exchange their hashes. The command carries no
 * expected hash, because the leader may be the one that is wrong.
 *
 * @param place where the range begins; empty for the beginning of the database
 * @param rowsMax the approximate maximum number of rows in the range
 * @param bytesMax the approximate maximum size of the range in bytes
 */
public record Checkpoint(String database, byte[] place, int rowsMax, int bytesMax)
    implements Command {
  @Override
  public CommandType type() {
    return CommandType.CHECKPOINT;
  }

  @Override
  public long clockMillis() {
    return 0;
  }

  @Override
  public void encodeBody(WireWriter out) {
    out.writeBytes(place);
    out.writeVarInt(rowsMax);
    out.writeVarInt(bytesMax);
  }

  static Checkpoint decode(String database, WireReader in) {
    return new Checkpoint(
        database,
        in.readBytes(Limits.PLACE_BYTES_MAX, "bytes of a place"),
        in.readNonNegativeInt(Integer.MAX_VALUE, "rows"),
        in.readNonNegativeInt(Integer.MAX_VALUE, "bytes"));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Checkpoint that
        && database.equals(that.database)
        && Arrays.equals(place, that.place)
        && rowsMax == that.rowsMax
        && bytesMax == that.bytesMax;
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(place) * 31 + rowsMax;
  }
}
