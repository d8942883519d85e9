package dev.lockstep.server.backup;

import dev.lockstep.sql.file.FileIntegrity;
import dev.lockstep.sql.file.FileIntegrity.Origin;
import dev.lockstep.sql.file.PlainFileMode;
import dev.lockstep.sql.runtime.error.StatementException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

/**
 * A backup on disk: a database file with its manifest.
 *
 * @param file the database file
 * @param manifest the backup's metadata
 */
public record BackupFile(Path file, BackupManifest manifest) {
  private static final int PROBLEMS_MAX = 10;

  /**
   * Opens a backup by reading its manifest. Does not verify the database file.
   *
   * @throws BackupException if the backup is missing, or its manifest is missing or damaged
   */
  public static BackupFile open(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      throw new BackupException("there is no backup " + file);
    }
    Path manifest = BackupManifest.pathFor(file);
    if (!Files.exists(manifest)) {
      throw new BackupException(
          file
              + " has no manifest ("
              + manifest.getFileName()
              + ") beside it, so nobody can check whether it is complete; 'lockstep import' takes"
              + " any SQLite file");
    }
    return new BackupFile(file, BackupManifest.read(manifest));
  }

  /**
   * Verifies the file's checksum, and runs SQLite's integrity check.
   *
   * @throws BackupException if the file is corrupt
   */
  public void verify() throws IOException {
    manifest.check(file);
    checkIntegrity(file, Origin.BACKUP);
  }

  /** Copies a verified backup to the file from which a new cluster is made. */
  public void copyTo(Path target) throws IOException, SQLException {
    Files.copy(file, target);
    if (manifest.form() == BackupManifest.Form.PLAIN) {
      try {
        PlainFileMode.restoreUnchanged(target);
      } catch (StatementException e) {
        throw new BackupException(e.error().message(), e);
      }
      BackupSettings.restore(manifest.settings(), target);
    }
  }

  /**
   * Runs SQLite's integrity check on a database file, which must not be written meanwhile.
   *
   * @throws BackupException if the integrity check fails
   */
  public static void checkIntegrity(Path file) throws IOException {
    checkIntegrity(file, Origin.UNKNOWN);
  }

  private static void checkIntegrity(Path file, Origin origin) throws IOException {
    List<String> problems;
    try {
      problems = FileIntegrity.problems(file, origin, PROBLEMS_MAX);
    } catch (SQLException e) {
      throw new BackupException(file + " cannot be read by SQLite: " + e.getMessage(), e);
    }

    if (!problems.isEmpty()) {
      throw new BackupException(file + " is damaged: " + String.join("; ", problems));
    }
  }
}
