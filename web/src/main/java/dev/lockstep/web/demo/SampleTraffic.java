package dev.lockstep.web.demo;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.lockstep.server.thread.DaemonThreads;
import dev.lockstep.web.server.Account;
import dev.lockstep.web.server.JsonContent;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * One run of sample orders, sent through the JDBC driver as an application would. It never repeats
 * an order, so whatever survives a failover does so through the driver and the cluster.
 *
 * <p>The thread {@code lockstep-traffic} alternates between writing and checking, and publishes its
 * progress in volatile fields. Any thread may read the progress or stop the run.
 */
final class SampleTraffic implements JsonContent, AutoCloseable {
  /** Ends a forgotten run after about a quarter of an hour, and bounds the cost of a check. */
  private static final int ORDERS_MAX = 20_000;

  private static final int ORDERS_PER_CHECK = 10;
  private static final long PAUSE_MILLIS = 40;

  private final OrderLedger ledger = new OrderLedger();
  private final OrderTable table;
  private final long startedNanos = System.nanoTime();
  private final Thread thread = DaemonThreads.create("lockstep-traffic", this::run);

  private volatile boolean stopping;
  private volatile boolean closed;
  private volatile int acknowledged;
  private volatile int failed;
  private volatile long answeredNanos = System.nanoTime();
  private volatile long longestWaitNanos;
  private volatile OrderLedger.Verdict verdict = new OrderLedger.Verdict(0, 0, 0);

  /** The error of the latest statement, or an empty string if it succeeded. */
  private volatile String error = "";

  private interface Step {
    void run() throws SQLException;
  }

  private SampleTraffic(Account account) {
    this.table = new OrderTable(account);
  }

  static SampleTraffic start(Account account) {
    SampleTraffic traffic = new SampleTraffic(account);
    traffic.thread.start();
    return traffic;
  }

  private void run() {
    try (table) {
      repeatUntilAnswered(table::createIfMissing);
      // The time to connect and to create the table is no wait of an order.
      longestWaitNanos = 0;
      while (!stopping && ledger.sent() < ORDERS_MAX) {
        placeOrder();
        if (ledger.sent() % ORDERS_PER_CHECK == 0) {
          attempt(this::check);
        }
        Thread.sleep(PAUSE_MILLIS);
      }
      repeatUntilAnswered(this::check);
    } catch (SQLException | RuntimeException e) {
      error = Objects.toString(e.getMessage(), e.toString());
    } catch (InterruptedException e) {
      // The web port is closing, so let the thread end.
    }
  }

  private void placeOrder() throws SQLException {
    int number = ledger.nextNumber();
    try {
      if (attempt(() -> table.insert(number))) {
        ledger.acknowledge(number);
      }
    } finally {
      acknowledged = ledger.acknowledged();
      failed = ledger.sent() - ledger.acknowledged();
    }
  }

  private void check() throws SQLException {
    verdict = ledger.compare(table.storedNumbers());
  }

  private void repeatUntilAnswered(Step step) throws SQLException, InterruptedException {
    while (!closed && !attempt(step)) {
      Thread.sleep(PAUSE_MILLIS);
    }
  }

  /** Returns false if the cluster was unavailable. Other errors end the run. */
  private boolean attempt(Step step) throws SQLException {
    try {
      step.run();
    } catch (SQLException e) {
      if (!Objects.toString(e.getSQLState(), "").startsWith("08")) {
        throw e;
      }
      error = e.getMessage();
      return false;
    }
    long waitNanos = Math.max(longestWaitNanos, System.nanoTime() - answeredNanos);
    longestWaitNanos = waitNanos;
    answeredNanos = System.nanoTime();
    error = "";
    return true;
  }

  boolean isRunning() {
    return thread.isAlive();
  }

  /** Sends no further order. The run ends after a last check, for which it needs a leader. */
  void stop() {
    stopping = true;
  }

  @Override
  public void writeTo(JsonGenerator json) throws IOException {
    // Read the state first, so that a stopped run is reported with its final numbers.
    boolean running = isRunning();
    OrderLedger.Verdict latest = verdict;
    long waitNanos = running && acknowledged > 0 ? System.nanoTime() - answeredNanos : 0;
    json.writeStartObject();
    json.writeStringField("state", running ? (stopping ? "stopping" : "running") : "stopped");
    json.writeNumberField(
        "ageMillis", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNanos));
    json.writeNumberField("acknowledged", acknowledged);
    json.writeNumberField("failed", failed);
    json.writeNumberField("checked", latest.checked());
    json.writeNumberField("missing", latest.missing());
    json.writeNumberField("surplus", latest.surplus());
    json.writeNumberField("pauseMillis", TimeUnit.NANOSECONDS.toMillis(waitNanos));
    json.writeNumberField(
        "longestPauseMillis", TimeUnit.NANOSECONDS.toMillis(Math.max(waitNanos, longestWaitNanos)));
    json.writeStringField("error", error);
    json.writeEndObject();
  }

  /** Ends the run without a last check. Does not block. */
  @Override
  public void close() {
    closed = true;
    stop();
    thread.interrupt();
  }
}
