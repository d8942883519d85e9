package dev.lockstep.liquibase;

import liquibase.Scope;
import liquibase.SingletonObject;
import liquibase.changelog.ChangeLogHistoryServiceFactory;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.util.LiquibaseUtil;

/** Names the supported versions of Liquibase, before another one fails in an obscure way. */
final class LiquibaseVersion {
  private LiquibaseVersion() {}

  /** Refuses a version that cannot work. Other unsupported versions get a warning. */
  static void check() {
    String problem = problemWith(LiquibaseUtil.getBuildVersion());
    if (problem == null) {
      return;
    }
    // Every command of this extension looks the history service up as a singleton.
    if (!SingletonObject.class.isAssignableFrom(ChangeLogHistoryServiceFactory.class)) {
      throw new UnexpectedLiquibaseException(problem);
    }
    Scope.getCurrentScope().getLog(LiquibaseVersion.class).warning(problem);
  }

  /** Returns null for a supported version, and for a build without a number. */
  static String problemWith(String version) {
    return version.matches("(?!4\\.33\\.|5\\.)\\d+\\..*")
        ? "lockstep-liquibase needs Liquibase 4.33 or 5, but this is Liquibase " + version
        : null;
  }
}
