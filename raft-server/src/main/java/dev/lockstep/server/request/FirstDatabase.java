package dev.lockstep.server.request;

import dev.lockstep.server.access.LoginDelays;
import dev.lockstep.server.access.Users;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * What the other databases of a node know of its first database, also while that is being repaired.
 * Thread-safe; does not block.
 */
public interface FirstDatabase {
  /** Returns its users, or empty if this process has not had an intact copy yet. */
  Optional<Users> users();

  /** Returns its agreed format, which all nodes can read. */
  int format();

  /** Returns the number of the cluster's nodes. */
  int nodes();

  /** Returns the failed logins of its users, which count for all databases together. */
  LoginDelays loginDelays();

  /** Completes when this node has applied all that is committed, or has failed to. */
  CompletableFuture<Void> catchUp();
}
