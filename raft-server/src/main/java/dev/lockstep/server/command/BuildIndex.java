package dev.lockstep.server.command;

import dev.lockstep.protocol.Limits;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.sql.runtime.FirstFormat;

/**
 * A log command that takes one step in the build of an index for CREATE INDEX CONCURRENTLY.
 *
 * @param build the build's id; 0 for {@link Step#START}
 * @param rowsMax the number of rows that the step may copy or delete; at least 1
 * @param statement the CREATE INDEX for {@link Step#START}; otherwise empty
 */
public record BuildIndex(String database, Step step, long build, int rowsMax, String statement)
    implements Command {

  /** The steps, each named after its method in {@code IndexBuilds}. */
  public enum Step {
    START(0),
    ADVANCE(1),
    TRIM(2),
    REMOVE(3);

    private final int code;

    Step(int code) {
      this.code = code;
    }
  }

  public boolean changesSchema() {
    return step == Step.START || step == Step.REMOVE;
  }

  @Override
  public long clockMillis() {
    return 0;
  }

  @Override
  public CommandType type() {
    return CommandType.BUILD_INDEX;
  }

  @Override
  public int entryFormat() {
    return FirstFormat.INDEX_BUILDS;
  }

  @Override
  public void encodeBody(WireWriter out) {
    out.writeByte(step.code);
    out.writeVarLong(build);
    out.writeVarLong(rowsMax);
    out.writeString(statement);
  }

  static BuildIndex decode(String database, WireReader in) {
    int code = in.readByte();
    long build = in.readNonNegativeLong("build");
    long rowsMax = in.readNonNegativeLong("rows");
    if (code < 0 || code >= Step.values().length || rowsMax < 1 || rowsMax > Integer.MAX_VALUE) {
      throw new ProtocolException("step " + code + " of an index, with " + rowsMax + " rows");
    }
    return new BuildIndex(
        database,
        Step.values()[code],
        build,
        (int) rowsMax,
        in.readString(Limits.FRAME_BYTES_MAX, "bytes of an index's definition"));
  }
}
