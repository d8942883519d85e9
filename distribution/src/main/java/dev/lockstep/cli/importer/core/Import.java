package dev.lockstep.cli.importer.core;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;

/** Puts the content of a file into a running cluster's database. */
public interface Import {
  /** Hears how far it is. */
  interface Progress {
    /**
     * @param doing the same until something else is done
     * @param how far that is
     */
    void at(String doing, String how);

    /** As {@link #at}, in per cent. */
    default void at(String doing, long done, long total) {
      at(doing, ": " + 100 * Math.min(done, total) / Math.max(1, total) + " %");
    }
  }

  /**
   * Imports everything.
   *
   * @param connection in autocommit mode
   * @return what was imported, in words
   * @throws ImportException if it ended early
   */
  String run(Connection connection, Progress progress)
      throws IOException, SQLException, ImportException;
}
