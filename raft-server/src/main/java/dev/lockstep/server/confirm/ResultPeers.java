package dev.lockstep.server.confirm;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** What a replica needs from its node to have results confirmed. Thread-safe; nothing blocks. */
public interface ResultPeers {
  ResultReport.Sender self(ResultReport.Progress progress);

  /**
   * Returns the ids of the other members; none if an operator has told this node to go on alone.
   */
  List<String> others();

  /** Returns the ids of the members that vote in Raft and are not leaving. Only a leader knows. */
  List<String> voters();

  /** Returns the version of SQLite that a member's status last showed, or null. */
  String sqliteInStatus(String member);

  /** See {@link dev.lockstep.server.log.ReplicatedLog#ask}. */
  void ask(String member, byte[] question, Consumer<Optional<byte[]>> whenDone);

  /** On the leader, tells the followers at once which entries are committed. */
  void announceCommit();
}
