package dev.lockstep.server.client;

import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.sql.catalog.CollationView;
import dev.lockstep.sql.catalog.Collations;
import dev.lockstep.sql.runtime.value.Collation;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies {@code --sql-mode standard}: the leader switches a database that has no tables. One with
 * tables is left alone, because the switch changes results and cannot be undone. Polls on the
 * node's timer thread; any thread may call {@link #isPending}.
 */
final class InitialSqlMode {
  private static final Logger LOG = LoggerFactory.getLogger(InitialSqlMode.class);
  private static final String SWITCH = "ALTER DATABASE SET sql_mode = standard";
  private static final String ANY_TABLE =
      "SELECT 1 FROM sqlite_schema WHERE name NOT GLOB 'sqlite_*' LIMIT 1";
  private static final long POLL_MILLIS = 250;
  private static final long AFTER_FAILURE_MILLIS = 2_000;

  private final ServedDatabase database;
  private final InternalClient client;
  private volatile boolean hasTables;

  InitialSqlMode(ServedDatabase database, InternalClient client) {
    this.database = database;
    this.client = client;
  }

  void start() {
    schedulePoll(POLL_MILLIS);
  }

  /** Whether clients must wait, so that none creates a table before the switch. */
  boolean isPending() {
    return database.options().standardMode()
        && !hasTables
        && !database.replica().settings().standardMode();
  }

  private void schedulePoll(long millis) {
    if (isPending()) {
      database.timer().schedule(this::poll, millis, TimeUnit.MILLISECONDS);
    }
  }

  private void poll() {
    client
        .findsRow(ANY_TABLE)
        .thenCompose(this::switchIfEmpty)
        .whenComplete((answer, failure) -> {
          // Elsewhere than on the leader, a failure only means that there is no leader yet.
          boolean failed = failure != null && database.leads();
          if (failed) {
            LOG.warn("could not switch to the standard SQL mode yet: {}", failure.getMessage());
          }
          schedulePoll(failed ? AFTER_FAILURE_MILLIS : POLL_MILLIS);
        });
  }

  /** Returns what follows the switch in the same entry, so that no client comes between. */
  private String choiceOfCollation() {
    Collation collation = Collations.builtIn(database.options().collation());
    return collation.isIcu()
        ? "; " + new CollationView(CollationView.DEFAULT, collation).definition()
        : "";
  }

  private CompletableFuture<?> switchIfEmpty(boolean foundTable) {
    if (foundTable && isPending()) {
      LOG.warn(
          "--sql-mode standard has no effect, because the database has tables in SQLite's mode; to"
              + " switch it for good, an administrator must run {}",
          SWITCH);
      hasTables = true;
    }
    return isPending() && database.leads()
        ? client.write(SWITCH + choiceOfCollation())
        : CompletableFuture.completedFuture(null);
  }
}
