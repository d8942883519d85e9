package dev.lockstep.server.command;

import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.sql.runtime.FirstFormat;
import java.util.Arrays;
import java.util.Objects;

/**
 * A log command that stores the next part of a file for {@link RestoreUpload}. A part at offset 0
 * first deletes what any earlier upload has left. An empty part deletes the parts of its own
 * upload.
 *
 * @param token the upload's random id
 */
public record UploadPart(String database, long token, long offset, byte[] bytes)
    implements Command {
  @Override
  public long clockMillis() {
    return 0;
  }

  @Override
  public CommandType type() {
    return CommandType.UPLOAD_PART;
  }

  @Override
  public int entryFormat() {
    return FirstFormat.RESTORE_IN_PLACE;
  }

  @Override
  public void encodeBody(WireWriter out) {
    out.writeLong(token);
    out.writeVarLong(offset);
    out.writeBytes(bytes);
  }

  static UploadPart decode(String database, WireReader in) {
    return new UploadPart(
        database,
        in.readLong(),
        in.readNonNegativeLong("offset"),
        in.readBytes(Limits.STATE_PART_BYTES_MAX, "part of a file"));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof UploadPart part
        && database.equals(part.database)
        && token == part.token
        && offset == part.offset
        && Arrays.equals(bytes, part.bytes);
  }

  @Override
  public int hashCode() {
    return Objects.hash(database, token, offset);
  }
}
