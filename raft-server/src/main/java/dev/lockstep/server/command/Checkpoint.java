package dev.lockstep.server.command;

import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import java.util.Arrays;

/**
 * Makes all replicas compare their running result digest and a digest of one slice of the content.
 * The entry carries no digest: replicas exchange theirs, so the leader's has no special weight.
 *
 * @param place where the slice begins; empty for the beginning of the content
 * @param rowsMax the approximate maximum number of rows in the slice
 * @param bytesMax the approximate maximum size of the slice in bytes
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
