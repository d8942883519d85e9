package dev.lockstep.server.client;

import dev.lockstep.server.request.ServedDatabase;
import dev.lockstep.server.request.Workers;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.error.StatementException;
import java.sql.SQLException;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Migrates the views, triggers and defaults of earlier releases, one statement of DDL at a time.
 * Only the schema tells what is left, so any leader can go on, also after a restore. Thread-safe.
 */
final class DefinitionMigrator {
  private static final Logger LOG = LoggerFactory.getLogger(DefinitionMigrator.class);
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final int REPORTS_MAX = 10_000;

  /** The class of SQLSTATEs with which an overloaded analyzer answers. */
  private static final String LACK_OF_RESOURCES = "53";

  private final ServedDatabase database;
  private final Workers workers;
  private final InternalClient client;

  /** The reasons that the log has already. */
  private final Set<String> reported = ConcurrentHashMap.newKeySet();

  /** The schema version in which nothing was left to do, or null. */
  private volatile Integer finishedVersion;

  private volatile boolean isRunning;
  private volatile long nextAttemptNanos = System.nanoTime();

  DefinitionMigrator(ServedDatabase database, Workers workers, InternalClient client) {
    this.database = database;
    this.workers = workers;
    this.client = client;
  }

  /** Looks for work if the schema has changed. Only the timer thread calls this. */
  void sweep(long now) {
    if (!isRunning && now - nextAttemptNanos >= 0 && isDue()) {
      isRunning = true;
      if (!workers.execute(this::run)) {
        isRunning = false;
      }
    }
  }

  private boolean isDue() {
    return database.leads()
        && database.unavailable() == null
        && database.replica().format() >= FirstFormat.UPGRADE_GUARDS
        && !isFinished();
  }

  private boolean isFinished() {
    return Integer.valueOf(database.analyzer().schemaVersion()).equals(finishedVersion);
  }

  void describe(Map<String, String> values) {
    values.put("definitions.migrated", database.leads() ? String.valueOf(isFinished()) : "");
  }

  private void run() {
    int version = database.analyzer().schemaVersion();
    try {
      proceed(database.analyzer().migrations().iterator(), version, true);
    } catch (StatementException | SQLException | RuntimeException e) {
      LOG.debug("cannot list the definitions to migrate", e);
      end(version, false);
    }
  }

  /** Sends the next statement that can be translated, and goes on when it has ended. */
  private void proceed(Iterator<String> statements, int version, boolean isComplete) {
    while (statements.hasNext() && database.leads()) {
      String sql = statements.next();
      try {
        if (isPossible(sql)) {
          client
              .write(sql)
              .whenComplete((_, failure) -> {
                report(sql, failure);
                boolean isStillComplete = isComplete && failure == null;
                if (!workers.execute(() -> proceed(statements, version, isStillComplete))) {
                  end(version, false);
                }
              });
          return;
        }
      } catch (StatementException | SQLException | RuntimeException e) {
        report(sql, e);
        proceed(statements, version, false);
        return;
      }
    }
    end(version, isComplete && !statements.hasNext());
  }

  /** Tries the translation, so that an object that must stay costs no log entries. */
  private boolean isPossible(String sql) throws StatementException, SQLException {
    try {
      database.analyzer().analyze(sql);
      return true;
    } catch (StatementException e) {
      if (e.error().sqlState().startsWith(LACK_OF_RESOURCES)) {
        throw e;
      }
      warnOnce(e.error().message());
      return false;
    }
  }

  private void report(String sql, Throwable failure) {
    if (failure == null) {
      LOG.info("{}: done", sql);
    } else {
      warnOnce(sql + " will be tried again: " + failure.getMessage());
    }
  }

  private void warnOnce(String message) {
    if (reported.size() < REPORTS_MAX && reported.add(message)) {
      LOG.warn("{}", message);
    }
  }

  /** A round that has changed the schema is followed by another. */
  private void end(int version, boolean isComplete) {
    if (isComplete) {
      finishedVersion = version;
    } else {
      nextAttemptNanos = System.nanoTime() + RETRY_NANOS;
    }
    isRunning = false;
  }
}
