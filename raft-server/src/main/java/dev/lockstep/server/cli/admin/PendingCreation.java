package dev.lockstep.server.cli.admin;

import dev.lockstep.server.placement.DatabaseSummary;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The creation of a database, which goes on after the restore that began it was interrupted. Until
 * it ends, the name is neither free nor that of a database which a restore could examine.
 */
record PendingCreation(String name) {
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** Asks a node for its status of the first database. */
  interface StatusSource {
    Map<String, String> ask() throws IOException;
  }

  /** Returns when the database is created or its name is free, at once if the status says so. */
  void awaitEnd(Map<String, String> known, StatusSource node) throws IOException {
    for (Map<String, String> status = known; isListedIn(status); status = node.ask()) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private boolean isListedIn(Map<String, String> status) {
    return DatabaseSummary.ofStatuses(List.of(status)).stream()
        .anyMatch(database -> database.name().equals(name) && database.state().equals("creating"));
  }
}
