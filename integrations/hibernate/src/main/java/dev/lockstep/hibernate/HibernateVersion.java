package dev.lockstep.hibernate;

import java.util.logging.Logger;
import org.hibernate.Version;
import org.hibernate.boot.registry.StandardServiceRegistryBuilder;
import org.hibernate.service.spi.ServiceContributor;

/**
 * Names the supported versions of Hibernate, before another one fails in an obscure way. Hibernate
 * discovers this class automatically, and calls it before it loads the dialect, which old versions
 * cannot even do.
 *
 * <p>A refusal is an error, because Hibernate ignores the exceptions of a dialect resolver.
 */
public final class HibernateVersion implements ServiceContributor {
  @Override
  public void contribute(StandardServiceRegistryBuilder registry) {
    if (registry.getSettings().values().stream().anyMatch(HibernateVersion::namesLockstep)) {
      requireLoadable();
    }
  }

  private static boolean namesLockstep(Object setting) {
    return setting instanceof String text
        && (text.startsWith("dev.lockstep.hibernate.")
            || (text.startsWith("jdbc:lockstep:")
                && !text.matches("(?is).*(lockstep:|[?&]dialect=)postgresql.*")));
  }

  /** Refuses the versions that cannot load the dialect. */
  static void requireLoadable() {
    if (Version.getVersionString().matches("([1-5]|6\\.[0-2])\\..*")) {
      throw new LinkageError(needs());
    }
  }

  /**
   * Refuses the versions that lack what the standard mode needs. Other unsupported versions may
   * work, and get a warning.
   */
  static void check(boolean standardMode) {
    String version = Version.getVersionString();
    if (standardMode && version.matches("6\\.[3-5]\\..*")) {
      throw new LinkageError(needs());
    } else if (version.matches("(?!6\\.6\\.|7\\.)\\d+\\..*")) {
      Logger.getLogger(HibernateVersion.class.getName()).warning(needs());
    }
  }

  private static String needs() {
    return "lockstep-hibernate needs Hibernate ORM 6.6 or 7, but this is Hibernate "
        + Version.getVersionString();
  }
}
