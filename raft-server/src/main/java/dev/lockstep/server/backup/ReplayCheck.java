package dev.lockstep.server.backup;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies that the archived log entries that a restore replays give the same results as they
 * originally did. Results are compared by a cumulative hash (digest). Not every entry has a digest,
 * but a match also verifies all earlier entries.
 *
 * <p>A mismatch does not throw {@link BackupException}, which would make the restore try the next
 * node's archive. If two archives disagree, the operator has to choose. Not thread-safe.
 */
final class ReplayCheck {
  private static final Logger LOG = LoggerFactory.getLogger(ReplayCheck.class);

  private final BackupFile base;
  private final Replay replay;
  private final Verification verification;
  private final String sqliteVersion;

  /** The log index up to which the replayed results are known to match the archived results. */
  private long verifiedIndex;

  /**
   * Whether a replayed entry has given a different result than the archive records, and the restore
   * has ignored that. Later entries are not compared, because their cumulative digests differ too.
   */
  private boolean differs;

  /**
   * Creates the check for a replay that starts at a base backup.
   *
   * @param replay the replay, which is still at that base backup
   */
  ReplayCheck(BackupFile base, Replay replay, Verification verification) throws SQLException {
    this.base = base;
    this.replay = replay;
    this.verification = verification;
    this.verifiedIndex = replay.applied().index();
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:")) {
      this.sqliteVersion = connection.getMetaData().getDatabaseProductVersion();
    }
  }

  /**
   * Checks the entries that have just been applied.
   *
   * @throws IOException if an entry's result differs from the archived result
   */
  void applied(List<ArchiveSegment.Entry> entries) throws IOException {
    for (ArchiveSegment.Entry entry : entries) {
      if (differs || !entry.hasDigest()) {
        continue;
      }
      if (replay.digestAfter(entry).equals(Optional.of(entry.digest()))) {
        verifiedIndex = entry.index();
      } else if (verification == Verification.IGNORE_DIGESTS) {
        differs = true;
        LOG.warn("the restored data is not what the node had: {}", difference(entry));
      } else {
        throw new IOException(difference(entry) + ". " + remedy());
      }
    }
  }

  /**
   * Checks the end of the replay.
   *
   * @throws IOException if the last entries have no digest and were archived by a node with a
   *     different SQLite version
   */
  void finish() throws IOException {
    if (differs || verifiedIndex == replay.applied().index() || isSameSqlite()) {
      return;
    }
    String doubt =
        "the archive in %s has no digests after index %d, so the replay cannot be verified (%s)"
            .formatted(base.file().getParent(), verifiedIndex, versions());
    if (verification == Verification.STRICT) {
      throw new IOException(
          doubt
              + ". Another SQLite can give other results. "
              + otherRelease()
              + ", or accept the risk with --allow-other-sqlite");
    }
    LOG.warn("{}", doubt);
  }

  private String difference(ArchiveSegment.Entry entry) {
    String where =
        entry.previous() <= verifiedIndex
            ? "at index " + entry.index()
            : "between index " + (verifiedIndex + 1) + " and " + entry.index();
    return "the replay differs from the archive in %s %s (%s)"
        .formatted(base.file().getParent(), where, versions());
  }

  private String remedy() {
    return (isSameSqlite()
            ? "The node may have diverged: name the directory of another node's archive"
            : otherRelease())
        + ", or stop before the difference with --to-index "
        + verifiedIndex
        + ". --ignore-digests takes the other results";
  }

  private String otherRelease() {
    return "Restore with Lockstep %s and SQLite %s"
        .formatted(base.manifest().lockstepVersion(), base.manifest().sqliteVersion());
  }

  private String versions() {
    return "archived with SQLite %s, replayed with SQLite %s"
        .formatted(base.manifest().sqliteVersion(), sqliteVersion);
  }

  private boolean isSameSqlite() {
    return sqliteVersion.equals(base.manifest().sqliteVersion());
  }
}
