package dev.lockstep.testkit.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Isolation;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Threads that use a cluster until they are told to stop, and count their operations. {@link
 * #close} ends them.
 */
public final class Clients implements AutoCloseable {
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Future<?>> running = new ArrayList<>();
  private final AtomicBoolean enough = new AtomicBoolean();
  private final AtomicLong done = new AtomicLong();
  private final AtomicLong conflicts = new AtomicLong();
  private final AtomicLong unknownOutcomes = new AtomicLong();
  private final Queue<SQLException> unexpected = new ConcurrentLinkedQueue<>();

  /** What one client does over and over. */
  public interface Client extends AutoCloseable {
    /** One operation or transaction, with all its outcomes recorded. */
    void act() throws SQLException;

    @Override
    void close() throws SQLException;
  }

  /** Makes a client on the thread that will use it. */
  public interface Maker {
    Client make() throws SQLException;
  }

  public void start(Maker maker) {
    running.add(
        threads.submit(() -> {
          try (Client client = maker.make()) {
            while (!enough.get()) {
              client.act();
              done.incrementAndGet();
            }
          }
          return null;
        }));
  }

  /**
   * Returns the outcome of the operation that threw this exception. At READ COMMITTED, transactions
   * wait for each other's rows, so a deadlock is a conflict too.
   */
  ListTransaction.Outcome outcomeOf(SQLException e, ClientProfile profile) {
    String state = String.valueOf(e.getSQLState());
    if (state.equals("40001")
        || (state.equals("40P01") && profile.isolation() == Isolation.READ_COMMITTED)) {
      conflicts.incrementAndGet();
      return ListTransaction.Outcome.ROLLED_BACK;
    }
    unknownOutcomes.incrementAndGet();
    unexpected.add(e);
    return ListTransaction.Outcome.UNKNOWN;
  }

  /** Operations and transactions that have ended. */
  public long done() {
    return done.get();
  }

  /** Ends the clients, and fails if one of them has thrown an exception. */
  public void finish() throws InterruptedException {
    enough.set(true);
    for (Future<?> client : running) {
      try {
        client.get();
      } catch (ExecutionException e) {
        throw new AssertionError("a client failed", e.getCause());
      }
    }
  }

  /** Returns the exceptions other than conflicts that clients have seen. */
  public List<SQLException> exceptions() {
    return List.copyOf(unexpected);
  }

  /** Asserts that no client has seen an exception other than a conflict. */
  void assertNothingUnexpected() {
    assertThat(unexpected).as("exceptions other than conflicts").isEmpty();
  }

  @Override
  public String toString() {
    return done.get()
        + " done, "
        + conflicts.get()
        + " of them conflicts, "
        + unknownOutcomes.get()
        + " with unknown outcome";
  }

  @Override
  public void close() {
    enough.set(true);
    threads.shutdownNow();
  }
}
