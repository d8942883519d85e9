package dev.lockstep.server.apply;

import dev.lockstep.server.state.Disk;
import dev.lockstep.server.state.SessionLimits;
import dev.lockstep.server.state.StateConnection;
import dev.lockstep.server.state.StateOptions;
import dev.lockstep.server.transaction.TransactionOptions;
import dev.lockstep.server.transaction.TurnAlarm;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.function.LongSupplier;
import org.sqlite.ProgressHandler;

/** Opens replicas that live on virtual time, and lets others come between what SQLite does. */
public final class SimulatedReplica {
  /** Of SQLite's virtual machine, between two moments at which others may do something. */
  private static final int OPERATIONS = 7;

  private SimulatedReplica() {}

  /** Has something happen later. */
  public interface Later {
    void after(long nanos, Runnable task);
  }

  /**
   * Opens a replica.
   *
   * @param meanwhile called again and again while SQLite works on the writer, by the thread that
   *     works there; does what other threads could do, and nothing on the writer
   */
  public static Replica open(
      StateOptions options, LongSupplier nanoTime, Later later, Runnable meanwhile) {
    TurnAlarm alarm =
        new TurnAlarm() {
          @Override
          public void after(long nanos, Runnable task) {
            later.after(nanos, task);
          }

          @Override
          public void close() {}
        };
    Replica replica =
        Replica.open(
            options,
            TransactionOptions.DEFAULT,
            new Disk(),
            nanoTime,
            alarm,
            SessionLimits.DEFAULT);
    interrupt(replica, meanwhile);
    replica.addListener(
        new ReplicaListener() {
          @Override
          public void fileReplaced(Path file) {
            interrupt(replica, meanwhile);
          }
        });
    return replica;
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
              return connection.writer().isStopRequested() ? 1 : 0;
            }
          });
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
