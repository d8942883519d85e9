package dev.lockstep.server.command;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.error.SqlState;

/**
 * Stands in an archive for a client's write that no member could apply, so that a restore records
 * the same failure and runs nothing. It is never proposed to the log.
 */
public record VoidedWrite(String database, SessionId session, long sequence, long clockMillis)
    implements Command {

  /** The result of every voided write. It enters the digest, so it must never change. */
  public static final CommandResult RESULT =
      new CommandResult.Failed(
          CommandResult.Cause.STATEMENT,
          SqlState.SYSTEM_ERROR.code(),
          "the write was not applied: the nodes could not confirm that it gives the same result on"
              + " a majority of them, or on every node it ran out of room or memory, met damaged"
              + " data or ended the process, or an operator has skipped the write; the nodes' logs"
              + " say which");

  /** Returns the substitute for a client's write. Other commands are returned unchanged. */
  public static Command replacing(Command command) {
    if (command instanceof ExecuteCommand write) {
      return new VoidedWrite(
          write.database(), write.session(), write.sequence(), write.clockMillis());
    }
    if (command instanceof TransactionCommand write) {
      return new VoidedWrite(
          write.database(), write.session(), write.sequence(), write.clockMillis());
    }
    return command;
  }

  @Override
  public CommandType type() {
    return CommandType.VOIDED_WRITE;
  }

  @Override
  public int entryFormat() {
    return FirstFormat.VOIDED_WRITES;
  }

  @Override
  public void encodeBody(WireWriter out) {
    session.encode(out);
    out.writeVarLong(sequence);
    out.writeVarLong(clockMillis);
  }

  static VoidedWrite decode(String database, WireReader in) {
    return new VoidedWrite(
        database,
        SessionId.decode(in),
        in.readNonNegativeLong("sequence"),
        in.readNonNegativeLong("clock"));
  }
}
