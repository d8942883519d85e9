package dev.lockstep.server.request;

import dev.lockstep.server.access.LoginDelays;
import dev.lockstep.server.access.Users;
import dev.lockstep.sql.runtime.access.Rights;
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

  /** Whether the name is that of one of its superusers, who may log in to every database. */
  default boolean isAdministrator(String user) {
    return users().map(all -> all.rightsOf(user)).filter(Rights::isSuperuser).isPresent();
  }

  /** Whether it is known to have no users, so that no database asks for a login. */
  default boolean hasNoUsers() {
    return users().filter(Users::isEmpty).isPresent();
  }

  /** Returns the failed logins of its users, which count for all databases together. */
  LoginDelays loginDelays();

  /** Returns all databases of the cluster. Null only before the node accepts clients. */
  ClusterDatabases cluster();

  /** Completes when this node has applied all that is committed, or has given up on that. */
  CompletableFuture<Void> catchUp();
}
