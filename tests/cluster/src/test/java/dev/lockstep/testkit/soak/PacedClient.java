package dev.lockstep.testkit.soak;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.RateLimiter;
import dev.lockstep.testkit.history.Clients;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits a client's rate, and replaces the client after an exception. Other threads may read its
 * progress.
 */
final class PacedClient implements Clients.Client {
  private final Clients.Maker maker;
  private final RateLimiter limiter;
  private final SoakReport report;
  private final AtomicLong completed = new AtomicLong();
  private Clients.Client client;

  PacedClient(Clients.Maker maker, int rate, SoakReport report) {
    this.maker = maker;
    this.limiter = RateLimiter.create(rate);
    this.report = report;
  }

  long completed() {
    return completed.get();
  }

  @Override
  public void act() throws SQLException {
    limiter.acquire();
    try {
      if (client == null) {
        client = maker.make();
      }
      client.act();
      completed.incrementAndGet();
    } catch (SQLException e) {
      report.exception(e);
      close();
    } catch (UncheckedIOException e) {
      report.count(
          "Errors other than conflicts", "HTTP, " + e.getCause().getClass().getSimpleName());
    } catch (RuntimeException e) {
      report.violation("a client", Throwables.getStackTraceAsString(e));
    }
  }

  @Override
  public void close() throws SQLException {
    if (client != null) {
      client.close();
      client = null;
    }
  }
}
