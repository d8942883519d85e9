package dev.lockstep.server.command;

import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.sql.runtime.FirstFormat;

/**
 * A log command that replaces the database's content by the file that {@link UploadPart}s have
 * stored. It uses up the parts, so a repetition fails and changes nothing.
 *
 * @param setBack whether a database that is not empty may be replaced
 */
public record RestoreUpload(
    String database, long token, long totalBytes, boolean setBack, long clockMillis)
    implements Command {

  @Override
  public CommandType type() {
    return CommandType.RESTORE_UPLOAD;
  }

  @Override
  public int entryFormat() {
    return FirstFormat.RESTORE_IN_PLACE;
  }

  @Override
  public void encodeBody(WireWriter out) {
    out.writeLong(token);
    out.writeVarLong(totalBytes);
    out.writeBoolean(setBack);
    out.writeVarLong(clockMillis);
  }

  static RestoreUpload decode(String database, WireReader in) {
    return new RestoreUpload(
        database,
        in.readLong(),
        in.readNonNegativeLong("size of a file"),
        in.readBoolean(),
        in.readNonNegativeLong("clock"));
  }
}
