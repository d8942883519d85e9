package dev.lockstep.spring.boot;

import org.springframework.core.env.Environment;

/** Reads the data source URL from the application's settings. */
final class LockstepUrl {

  private static final String PROPERTY = "spring.datasource.url";
  private static final String PREFIX = "jdbc:lockstep:";

  private LockstepUrl() {}

  /** Returns the data source URL, or null if the application does not use Lockstep. */
  static String of(Environment environment) {
    String url = environment.getProperty(PROPERTY);
    return url != null && url.startsWith(PREFIX) ? url : null;
  }
}
