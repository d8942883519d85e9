package dev.lockstep.flyway;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.logging.LogFactory;

/** Names the supported versions of Flyway, before another one fails with a linkage error. */
final class FlywayVersion {
  private static final int OLDEST = 9;
  private static final int NEWEST = 13;

  /** Unlike the classes that read it, this resource has the same place in all versions. */
  private static final String RESOURCE = "/org/flywaydb/core/internal/version.txt";

  private FlywayVersion() {}

  static void check() {
    try (InputStream file = Flyway.class.getResourceAsStream(RESOURCE)) {
      if (file != null) {
        check(new String(file.readAllBytes(), StandardCharsets.UTF_8).strip());
      }
    } catch (IOException e) {
      throw new FlywayException("Unable to read Flyway's version", e);
    }
  }

  /** Refuses an older version. A newer one may work, and gets a warning. */
  static void check(String version) {
    if (!version.matches("\\d{1,4}\\..*")) {
      return;
    }
    int major = Integer.parseInt(version.substring(0, version.indexOf('.')));
    String message =
        "lockstep-flyway needs Flyway "
            + OLDEST
            + " to "
            + NEWEST
            + ", but this is Flyway "
            + version;
    if (major < OLDEST) {
      throw new FlywayException(message);
    } else if (major > NEWEST) {
      LogFactory.getLog(FlywayVersion.class).warn(message);
    }
  }
}
