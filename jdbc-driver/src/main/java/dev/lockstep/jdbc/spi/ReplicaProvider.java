package dev.lockstep.jdbc.spi;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * The service behind the connection property {@code replica}. The artifact {@code lockstep-replica}
 * provides it.
 */
public interface ReplicaProvider {
  /** Starts a replica without waiting for its first copy. Problems show in the replica's status. */
  LocalReplica open(Path directory, String feed, Source source);

  /** Opens the connections on which a replica reads from the cluster. */
  interface Source {
    Upstream connect() throws SQLException;
  }

  /** Says that the nodes belong to a new cluster, which the application's connections refuse. */
  final class ClusterReplacedException extends SQLException {
    private static final long serialVersionUID = 1;

    /** Creates the exception, with the SQLSTATE 08001. */
    public ClusterReplacedException() {
      super("the cluster was restored or replaced: close all connections", "08001");
    }
  }

  /** A read-only, linearizable connection, and what the nodes have told it beside the rows. */
  interface Upstream {
    /** Returns the connection, which the replica must close. */
    Connection connection();

    /** Returns a text that differs between clusters, databases and users. */
    String identity();

    /** Returns the highest log index that a query on the connection has seen. */
    long logIndex();

    /** Returns a log index that changes whenever the schema, the rights or the SQL mode change. */
    long definitionIndex();
  }
}
