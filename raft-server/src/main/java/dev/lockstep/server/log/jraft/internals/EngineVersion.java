package dev.lockstep.server.log.jraft.internals;

import com.alipay.sofa.jraft.Node;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Properties;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the version of SOFAJRaft, because an application's build may choose another one than
 * Lockstep's. Older ones are unsafe: 1.4.0 asks for votes before it has stored its own.
 */
public final class EngineVersion {
  private static final Logger LOG = LoggerFactory.getLogger(EngineVersion.class);

  /** The version that Lockstep is built and tested with. */
  static final String TESTED = "1.4.1";

  private static final String PROPERTIES =
      "/META-INF/maven/com.alipay.sofa/jraft-core/pom.properties";
  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");

  private EngineVersion() {}

  /**
   * Refuses an older engine, and warns of a newer one.
   *
   * @throws IOException with the remedy, if the engine is older than {@link #TESTED}
   */
  public static void check() throws IOException {
    String found = onClassPath();
    if (found == null || found.equals(TESTED)) {
      return;
    }
    if (Arrays.compare(numbers(found), numbers(TESTED)) < 0) {
      throw new IOException(
          "the class path has SOFAJRaft "
              + found
              + ", and Lockstep needs "
              + TESTED
              + ": set the version of com.alipay.sofa:jraft-core to "
              + TESTED
              + " in the application's build");
    }
    LOG.warn("the class path has SOFAJRaft {}; Lockstep is tested with {} only", found, TESTED);
  }

  /** Returns null if the engine was repackaged without its Maven properties. */
  static String onClassPath() throws IOException {
    try (InputStream in = Node.class.getResourceAsStream(PROPERTIES)) {
      if (in == null) {
        return null;
      }
      Properties properties = new Properties();
      properties.load(in);
      return properties.getProperty("version");
    }
  }

  private static int[] numbers(String version) {
    return NUMBER.matcher(version).results().mapToInt(n -> Integer.parseInt(n.group())).toArray();
  }
}
