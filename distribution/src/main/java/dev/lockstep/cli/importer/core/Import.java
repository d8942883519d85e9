package dev.lockstep.cli.importer.core;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;

/** Puts the content of a file into a running cluster's database. */
public interface Import {
  /** Receives the progress of an import. */
  interface Progress {
    /**
     * Reports progress.
     *
     * @param doing the current phase
     * @param how how far the phase has come
     */
    void at(String doing, String how);

    /** Reports progress as a percentage. */
    default void at(String doing, long done, long total) {
      at(doing, ": " + 100 * Math.min(done, total) / Math.max(1, total) + " %");
    }
  }

  /**
   * Runs the import.
   *
   * @param connection in autocommit mode
   * @return the report for the user
   * @throws ImportException if the import stopped early
   */
  String run(Connection connection, Progress progress)
      throws IOException, SQLException, ImportException;
}
