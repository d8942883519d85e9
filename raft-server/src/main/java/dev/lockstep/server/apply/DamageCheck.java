package dev.lockstep.server.apply;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.lockstep.server.state.ReplicaFault;
import dev.lockstep.server.thread.DaemonThreads;
import dev.lockstep.sql.file.ComputedIndexes;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.text.Words;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a damaged file from stale {@link ComputedIndexes}. SQLite reports both as corruption, but
 * all replicas share a stale index: condemning their states would leave none to serve. So a thread
 * checks the file, and only other damage condemns the state.
 *
 * <p>The result of an entry must not depend on this node's verdict. Thread-safe.
 */
final class DamageCheck implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DamageCheck.class);

  /** How long after its start a check delays failed statements, so that they can fail over. */
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  /** The least time between the starts of two checks. */
  private static final Duration INTERVAL = Duration.ofSeconds(20);

  private static final Pattern DAMAGED_PAGES =
      Pattern.compile(
          "\\*\\*\\* in database|database disk image is malformed|row not in PRIMARY KEY");
  private static final Pattern WRONG_INDEX =
      Pattern.compile(" (?:from|in|of) index (.*)", Pattern.DOTALL);

  private final Supplier<Path> currentFile;
  private final ReplicaHealth health;

  // The latest check, or null. Guarded by this.
  private Thread thread;
  private SqliteReader reader;
  private long beganNanos;

  DamageCheck(Supplier<Path> currentFile, ReplicaHealth health) {
    this.currentFile = currentFile;
    this.health = health;
  }

  /** Whether a failure may come from a stale index, and no damage has been found so far. */
  synchronized boolean mayBeStaleIndex(Throwable failure) {
    if (!SqlErrors.isDamage(failure) || health.fault().isPresent() || health.isClosed()) {
      return false;
    }
    try {
      if (isDue() && !begin(false)) {
        return false;
      }
    } catch (SQLException e) {
      failure.addSuppressed(e);
      return false;
    }
    Uninterruptibles.joinUninterruptibly(thread, PATIENCE.minus(age()));
    return health.fault().isEmpty();
  }

  /** Checks the file unless that was just done, and waits briefly. Damage condemns the state. */
  synchronized void checkFile() {
    try {
      if (isDue()) {
        begin(true);
      }
    } catch (SQLException e) {
      throw ReplicaFault.of(e);
    }
    Uninterruptibles.joinUninterruptibly(thread, PATIENCE.minus(age()));
  }

  private boolean isDue() {
    return thread == null || (!thread.isAlive() && age().compareTo(INTERVAL) > 0);
  }

  private Duration age() {
    return Duration.ofNanos(System.nanoTime() - beganNanos);
  }

  /** Begins a check if the database has a computed index, or {@code always}. */
  private boolean begin(boolean always) throws SQLException {
    Path file = currentFile.get();
    SqliteReader opened = SqliteReader.open(file);
    boolean hasBegun = false;
    try {
      if (always || !ComputedIndexes.names(opened.connection()).isEmpty()) {
        reader = opened;
        beganNanos = System.nanoTime();
        thread = DaemonThreads.create("lockstep-damage-check", () -> check(opened, file));
        thread.start();
        hasBegun = true;
      }
      return hasBegun;
    } finally {
      if (!hasBegun) {
        opened.close();
      }
    }
  }

  private void check(SqliteReader opened, Path file) {
    try (opened) {
      String damage = findDamage(opened);
      if (damage == null) {
        LOG.warn("SQLite has reported corruption, but the file is not damaged: run REINDEX");
      } else if (file.equals(currentFile.get())) {
        health.condemn("the database file is damaged: " + damage.replace('\n', ' '));
      }
    } catch (SQLException e) {
      if (!health.isClosed() && file.equals(currentFile.get())) {
        LOG.warn("the check of the database file failed", e);
        health.readFailed(e);
      }
    }
  }

  /** Returns the first finding about pages, records or an ordinary index, or null. */
  private static String findDamage(SqliteReader opened) throws SQLException {
    opened.begin();
    List<String> computed = ComputedIndexes.names(opened.connection());
    try {
      return findDamage(opened, String.valueOf(Integer.MAX_VALUE), computed);
    } catch (SQLException e) {
      rethrowIfFault(e);
    }
    // A table that cannot be checked, such as an unloadable FTS4 table, must not hide the others.
    for (StoredDefinition table : StoredDefinition.ofTypes(opened.connection(), "table")) {
      try {
        String damage = findDamage(opened, Words.string(table.name()), computed);
        if (damage != null) {
          return damage;
        }
      } catch (SQLException e) {
        rethrowIfFault(e);
      }
    }
    return null;
  }

  private static String findDamage(SqliteReader opened, String limitOrTable, List<String> computed)
      throws SQLException {
    try (ResultSet row =
        opened.prepare("PRAGMA integrity_check(" + limitOrTable + ")").executeQuery()) {
      while (row.next()) {
        String finding = row.getString(1);
        Matcher index = WRONG_INDEX.matcher(finding);
        if (DAMAGED_PAGES.matcher(finding).lookingAt()
            || (index.find() && !computed.contains(index.group(1)))) {
          return finding;
        }
      }
      return null;
    }
  }

  private static void rethrowIfFault(SQLException e) throws SQLException {
    if (!SqlErrors.classify(e).isStatementError()) {
      throw e;
    }
  }

  /** Ends a running check. Call after closing the {@link ReplicaHealth}. */
  @Override
  public synchronized void close() {
    if (thread != null) {
      try {
        reader.interrupt();
        Uninterruptibles.joinUninterruptibly(thread, PATIENCE);
      } catch (SQLException e) {
        LOG.warn("the check of the database file was not interrupted", e);
      }
    }
  }
}
