package dev.lockstep.importer.core;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.Progress;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;

/** Puts the content of a file into a running cluster's database. */
public interface Import {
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
