package dev.lockstep.server.apply;

import dev.lockstep.sql.error.SqlErrors;
import dev.lockstep.sql.file.ComputedIndexes;
import dev.lockstep.sql.text.SqlNames;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells stale {@link ComputedIndexes} from a damaged file. SQLite reports both alike, but all
 * replicas share a stale index: replacing their states would leave none to serve.
 */
final class StaleIndexes {
  private static final Logger LOG = LoggerFactory.getLogger(StaleIndexes.class);

  private StaleIndexes() {}

  /**
   * Returns the client's error message if a stale index in the file's committed state explains a
   * failure. May read all tables that have a computed index.
   */
  static Optional<String> explain(Throwable failure, Path file) {
    if (!SqlErrors.isDamage(failure)) {
      return Optional.empty();
    }
    try {
      Optional<String> message =
          ComputedIndexes.findStale(file)
              .map(
                  index ->
                      "an index does not match its table: run REINDEX " + SqlNames.quoted(index));
      message.ifPresent(LOG::warn);
      return message;
    } catch (SQLException e) {
      failure.addSuppressed(e);
      return Optional.empty();
    }
  }
}
