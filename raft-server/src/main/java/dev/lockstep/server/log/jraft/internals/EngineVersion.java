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
 * Checks the SOFAJRaft version on the class path, which an application's build may have overridden.
 * Older versions are unsafe: 1.4.0 requests votes before it has stored its own vote.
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
   * Rejects a SOFAJRaft version older than {@link #TESTED}, and logs a warning for a newer version.
   *
   * @throws IOException if the version is older; the message explains the remedy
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

  /**
   * Returns the SOFAJRaft version on the class path, or null if the library was repackaged without
   * its Maven properties.
   */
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
