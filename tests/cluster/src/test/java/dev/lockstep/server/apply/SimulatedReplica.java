package dev.lockstep.server.apply;

import dev.lockstep.server.lock.Alarm;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.server.state.StateOptions;
import dev.lockstep.server.transaction.TransactionRegistry;
import dev.lockstep.server.transaction.state.TransactionOptions;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.function.LongSupplier;
import org.sqlite.ProgressHandler;

/**
 * A replica with its analyzer and its transactions. They live on virtual time, and others can come
 * between the operations of SQLite.
 */
public record SimulatedReplica(
    Replica replica, StatementAnalyzer analyzer, TransactionRegistry transactions)
    implements AutoCloseable {
  /** The number of operations of SQLite's virtual machine after which other work may interleave. */
  private static final int OPERATIONS = 7;

  /** Schedules a task for a later time. */
  public interface Later extends Alarm {
    @Override
    default void close() {}
  }

  /**
   * Opens a replica.
   *
   * @param meanwhile called again and again while SQLite works on the writer, by the thread that
   *     works there; does what other threads could do, and nothing on the writer
   */
  public static SimulatedReplica open(
      StateOptions options, LongSupplier nanoTime, Later later, Runnable meanwhile) {
    Replica replica = Replica.open(options);
    StatementAnalyzer analyzer;
    try {
      analyzer = StatementAnalyzer.open(replica.currentFile());
    } catch (SQLException e) {
      replica.close();
      throw new IllegalStateException(e);
    }
    interrupt(replica, meanwhile);
    replica.addListener(
        new ReplicaListener() {
          @Override
          public void schemaChanged(long schemaVersion) {
            analyzer.schemaChanged((int) schemaVersion);
          }

          @Override
          public void fileReplaced(Path file) {
            interrupt(replica, meanwhile);
            try {
              analyzer.reopen(file);
            } catch (SQLException e) {
              throw new IllegalStateException(e);
            }
          }
        });
    return new SimulatedReplica(
        replica,
        analyzer,
        TransactionRegistry.open(
            options.database(), replica, analyzer, TransactionOptions.DEFAULT, nanoTime, later));
  }

  @Override
  public void close() {
    transactions.close();
    try (replica) {
      analyzer.close();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void interrupt(Replica replica, Runnable meanwhile) {
    StateConnection connection = replica.access().connection();
    try {
      ProgressHandler.setHandler(
          connection.writer().connection(),
          OPERATIONS,
          new ProgressHandler() {
            @Override
            protected int progress() {
              meanwhile.run();
              return connection.writer().mustStop() ? 1 : 0;
            }
          });
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
