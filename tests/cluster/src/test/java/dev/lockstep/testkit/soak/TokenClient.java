package dev.lockstep.testkit.soak;

import com.google.common.base.Throwables;
import dev.lockstep.testkit.history.ClientProfile;
import dev.lockstep.testkit.history.Clients;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes tokens in one form, and aims a {@link ClientFault} at every second write. Each fault is
 * repeated until it has hit, before any fault comes again. Other threads may read the progress.
 */
final class TokenClient implements Clients.Client {
  private final WriteForm form;
  private final String name;
  private final String url;
  private final ClientProfile profile;
  private final TokenChecker checker;
  private final ClientNetwork network;
  private final SoakReport report;
  private final Random random;
  private final List<ClientFault> upcoming = new ArrayList<>();
  private final AtomicLong begun = new AtomicLong();
  private volatile long lastAcknowledged;
  private volatile boolean metEveryFault;
  private Connection connection;

  TokenClient(
      WriteForm form,
      String url,
      ClientProfile profile,
      TokenChecker checker,
      ClientNetwork network,
      SoakReport report,
      Random random) {
    this.form = form;
    this.name = SoakReport.words(form);
    // The short failover timeout lets faults end in errors, whose promises can then be checked.
    this.url =
        url.replaceFirst("failoverTimeout=\\w+", "failoverTimeout=2s") + "&ApplicationName=" + form;
    this.profile = profile;
    this.checker = checker;
    this.network = network;
    this.report = report;
    this.random = random;
  }

  String name() {
    return name;
  }

  /** Returns the number of the latest write. The first has the number 1. */
  long begun() {
    return begun.get();
  }

  long lastAcknowledged() {
    return lastAcknowledged;
  }

  boolean hasMetEveryFault() {
    return metEveryFault;
  }

  @Override
  public void act() throws SQLException {
    // The first write also opens the session, without which a node would refuse the second.
    write(null);
    if (lastAcknowledged < begun.get()) {
      return;
    }
    if (upcoming.isEmpty()) {
      upcoming.addAll(ClientFault.all());
      Collections.shuffle(upcoming, random);
    }
    if (write(upcoming.get(0)).wasStalled()) {
      report.count("Injected", upcoming.remove(0).toString());
      if (upcoming.isEmpty()) {
        metEveryFault = true;
      }
    }
  }

  private TokenWrite write(ClientFault fault) throws SQLException {
    if (connection == null || connection.isClosed()) {
      connection = profile.connect(url);
    }
    long number = begun.incrementAndGet();
    String token = checker.begin(name, fault);
    TokenWrite write =
        new TokenWrite(connection, token, fault, stall -> network.aim(form.name(), stall));
    try {
      form.run(write);
      checker.end(token, TokenChecker.SUCCESS, "");
      lastAcknowledged = number;
    } catch (SQLException e) {
      checker.end(token, String.valueOf(e.getSQLState()), Throwables.getStackTraceAsString(e));
      if ("57P01".equals(e.getSQLState())) {
        // The connection belongs to a history that has been replaced.
        connection.close();
      } else if (!connection.isClosed() && !connection.getAutoCommit()) {
        connection.rollback();
      }
    }
    return write;
  }

  /** Closes the connection. The next write opens another one. */
  @Override
  public void close() throws SQLException {
    if (connection != null) {
      connection.close();
    }
  }
}
