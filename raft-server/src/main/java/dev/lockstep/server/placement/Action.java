package dev.lockstep.server.placement;

import dev.lockstep.sql.runtime.stored.DatabaseEntry;

/** A step towards what the catalog wants. A step that fails is planned again. */
public sealed interface Action {
  /** Returns the id of the database. */
  String id();

  /** Make the first copy on this node. */
  record Found(String id, String name, DatabaseEntry.Origin origin) implements Action {}

  /** Make an empty copy on this node, which asks the leader to become a member. */
  record Join(String id, CopyReport leader) implements Action {}

  /** Record on this node's disk that clients may use its copy. */
  record Admit(String id) implements Action {}

  /** Delete this node's copy; with {@code ifJoining}, only if it has not become a member since. */
  record Delete(String id, boolean ifJoining) implements Action {}

  /** Take this node's copy out of use and keep it, because it has another history. */
  record SetAside(String id) implements Action {}

  /** Ask the leader to remove a member. */
  record Remove(String id, CopyReport leader, String node) implements Action {}

  /** Ask the leader to hand over to a member. */
  record HandOver(String id, CopyReport leader, String node) implements Action {}
}
