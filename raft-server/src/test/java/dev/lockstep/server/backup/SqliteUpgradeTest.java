package dev.lockstep.server.backup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Keeps an update of sqlite-jdbc from passing as a routine update of a dependency. */
final class SqliteUpgradeTest {
  private static final String CHECKED_VERSION = "3.54.1";

  private static final String CHECKLIST =
      """
      The build has another SQLite than %s. Nodes of both versions will apply one log, and this
      one will replay archives of the other. Before you change CHECKED_VERSION:
      1. Read SQLite's release notes for changed results: functions, conversions, the text of
         error messages, and query plans, which decide the order of rows without ORDER BY.
      2. Add the former sqlite-jdbc to tests/cluster/pom.xml, and run OtherSqliteIT with it.
      3. Run OldDataIT, which replays a log and an archive of earlier releases.
      4. Entries of format 2 are limited by SQLite's count of operations, which differs between
         versions. Say in the changelog that a cluster must reach format 3 before this upgrade.
      5. Classify new functions, modules and PRAGMAs in docs/internals/DETERMINISM.md.
      """;

  @Test
  void versionOfSqliteWasCheckedForAnUpgrade() {
    assertThat(TestArchives.sqliteVersion())
        .as(CHECKLIST, CHECKED_VERSION)
        .isEqualTo(CHECKED_VERSION);
  }
}
