package dev.lockstep.jdbc.spi;

import dev.lockstep.jdbc.error.DriverSqlState;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * The service that creates local replicas for connections with the property {@code replica}. The
 * artifact {@code lockstep-replica} implements it.
 */
public interface ReplicaProvider {
  /** Rises with each change of these interfaces that an earlier provider cannot follow. */
  int VERSION = 2;

  /** Returns the {@link #VERSION} with which this provider was compiled. */
  default int version() {
    return 1;
  }

  /**
   * Starts a replica and returns without waiting for the initial copy of the tables. Errors are
   * reported in the replica's status instead of being thrown.
   */
  LocalReplica open(Path directory, String feed, Source source);

  /** Opens the connections on which a replica reads from the cluster. */
  interface Source {
    Upstream connect() throws SQLException;
  }

  /**
   * Thrown when the nodes report a different cluster ID than before, because the cluster was
   * restored or replaced. The application's open connections also reject these nodes.
   */
  final class ClusterReplacedException extends SQLException {
    private static final long serialVersionUID = 1;

    /** Creates the exception, with the SQLSTATE 08001. */
    public ClusterReplacedException() {
      super(
          "the cluster was restored or replaced: close all connections",
          DriverSqlState.CONNECTION_NOT_ESTABLISHED.code());
    }
  }

  /**
   * A local replica's connection to the cluster. The connection is read-only, and its reads are
   * linearizable. This interface also tells which cluster it leads to, and which Raft log indexes
   * the nodes have reported on it.
   */
  interface Upstream {
    /** Returns the connection, which the replica must close. */
    Connection connection();

    /**
     * Returns a string that identifies this connection's combination of cluster, database and user.
     */
    String identity();

    /** Returns the highest log index that a query on the connection has seen. */
    long logIndex();

    /**
     * Returns a Raft log index that changes whenever the database's schema, privileges or SQL mode
     * change. A replica can use it as a version number to detect such changes.
     */
    long definitionIndex();
  }
}
