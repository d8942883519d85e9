package dev.lockstep.server.node.runtime;

import dev.lockstep.protocol.Topology;
import dev.lockstep.server.access.LoginDelays;
import dev.lockstep.server.access.Users;
import dev.lockstep.server.request.ClusterDatabases;
import dev.lockstep.server.request.FirstDatabase;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Shows the first database to the others. While its state is missing, the view shows the last one
 * that was complete: an empty state has no users, and would open all databases to everybody.
 * Thread-safe.
 */
final class FirstDatabaseView implements FirstDatabase {
  private static final long CATCH_UP_MILLIS_MAX = 2_000;
  private static final long RETRY_MILLIS = 200;

  private final LoginDelays delays = new LoginDelays();
  private volatile Database latest;
  private volatile ClusterDatabases cluster;
  private volatile Optional<Users> formerUsers = Optional.empty();
  private volatile int formerFormat = 1;

  /** Call whenever the first database has opened, and before any other does. */
  void opened(Database database) {
    if (latest != null) {
      formerUsers = users();
      formerFormat = format();
    }
    latest = database;
  }

  @Override
  public Optional<Users> users() {
    Database database = latest;
    return database.hasState() ? Optional.of(database.replica().users()) : formerUsers;
  }

  @Override
  public int format() {
    return Math.max(formerFormat, latest.replica().format());
  }

  /** Keeps catching up until the users are known, or the timer has stopped. Does not block. */
  void learnUsers(ScheduledExecutorService timer) {
    if (users().isEmpty()) {
      catchUp()
          .thenRun(
              () -> timer.schedule(() -> learnUsers(timer), RETRY_MILLIS, TimeUnit.MILLISECONDS));
    }
  }

  /** Returns the cluster's nodes, as far as this node knows them. */
  List<Topology.Member> nodes() {
    Database database = latest;
    return database == null ? List.of() : database.served().membership().members();
  }

  void belongTo(ClusterDatabases all) {
    cluster = all;
  }

  @Override
  public ClusterDatabases cluster() {
    return cluster;
  }

  @Override
  public LoginDelays loginDelays() {
    return delays;
  }

  @Override
  public CompletableFuture<Void> catchUp() {
    CompletableFuture<Void> applied = new CompletableFuture<>();
    Database database = latest;
    database
        .log()
        .readIndex((index, failure) -> {
          if (failure == null) {
            database.caughtUp();
          }
          applied.complete(null);
        });
    return applied.completeOnTimeout(null, CATCH_UP_MILLIS_MAX, TimeUnit.MILLISECONDS);
  }
}
