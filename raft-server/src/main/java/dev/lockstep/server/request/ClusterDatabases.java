package dev.lockstep.server.request;

import dev.lockstep.protocol.ServerMessage;
import dev.lockstep.server.placement.DatabaseSummary;
import dev.lockstep.sql.syntax.DatabaseCommand;
import java.util.List;
import java.util.Map;

/** All databases of the cluster, wherever they are. Thread-safe. */
public interface ClusterDatabases {
  /** How the message of {@link #evacuate} begins while databases move. */
  String MOVING_OFF = "databases are still moving off ";

  /** Creates, moves or drops a database for an administrator of the first one. Blocks. */
  ServerMessage execute(Request request, DatabaseCommand command) throws RefusedException;

  /** Lists the first database, and then the others by name. Asks the other nodes. */
  List<DatabaseSummary> list();

  /** Whether the catalog has any database besides the first. */
  boolean hasFurther();

  /**
   * Moves the databases off a node that is to be removed. Returns only if none is left there, and
   * fails as busy while they move.
   */
  void evacuate(String node) throws MemberChangeException;

  /** Returns the additional databases that have a copy on the node, and no leader. Blocks. */
  List<String> leaderlessOn(String node);

  /** Refuses with 53100 if one of the nodes reports less room than {@code bytes}. Blocks. */
  void requireRoom(List<String> nodes, long bytes, String what) throws RefusedException;

  /** Adds the databases' names to a status, and to that of the first also their placement. */
  void describe(boolean first, Map<String, String> status);
}
