package dev.lockstep.benchmarks.workload;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/** Creates the workloads' stored routines. Both systems get the same text. */
final class Procedures {
  private Procedures() {}

  /** Runs the definitions of a file in the resource directory {@code procedures}. */
  static void create(Connection connection, String file) throws SQLException {
    try (InputStream in = Procedures.class.getResourceAsStream("/procedures/" + file);
        Statement statement = connection.createStatement()) {
      statement.execute(new String(in.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
