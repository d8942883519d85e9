package dev.lockstep.server.command;

import dev.lockstep.protocol.History;
import dev.lockstep.protocol.WireReader;
import dev.lockstep.protocol.WireWriter;
import dev.lockstep.sql.runtime.FirstFormat;

/**
 * Stores the database's history in the replicated state, from where it reaches every member,
 * snapshot and backup. The leader proposes it once for each history.
 *
 * @param isNewCluster whether the history begins a cluster, which then gets the default settings of
 *     this version. An upgraded or recovered cluster keeps its behaviour.
 */
public record RecordHistory(String database, History history, boolean isNewCluster)
    implements Command {
  public RecordHistory(String database, History history) {
    this(database, history, false);
  }

  @Override
  public CommandType type() {
    return CommandType.RECORD_HISTORY;
  }

  @Override
  public long clockMillis() {
    return 0;
  }

  @Override
  public int entryFormat() {
    return FirstFormat.HISTORIES;
  }

  @Override
  public void encodeBody(WireWriter out) {
    history.encode(out);
    out.writeBoolean(isNewCluster);
  }

  static RecordHistory decode(String database, WireReader in) {
    return new RecordHistory(database, History.decode(in), in.readBoolean());
  }
}
