package dev.lockstep.server.apply;

import static dev.lockstep.server.apply.TestReplica.DATABASE;
import static dev.lockstep.server.apply.TestReplica.SESSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.FoundDatabase;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.error.StatementException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The values that replicas give the settings which guard an upgraded database. */
final class UpgradeGuardsTest {
  private static final String SWITCH = "ALTER DATABASE SET sql_mode = standard";
  private static final String TIMED = "CREATE TABLE visit (at TIMESTAMP)";

  @TempDir private Path directory;
  private TestReplica test;
  private long sequence;

  @BeforeEach
  void open() {
    test = new TestReplica(directory);
  }

  @AfterEach
  void close() {
    test.close();
  }

  private void upgradeAfter(String definition) throws Exception {
    test.apply(new RaiseFormat(DATABASE, 6), TestReplica.open(SESSION));
    define(SWITCH, definition);
    test.applyOne(new RaiseFormat(DATABASE, FirstFormat.UPGRADE_GUARDS));
  }

  private void found(FoundDatabase founding) {
    test.apply(founding, TestReplica.open(SESSION));
  }

  private void define(String... texts) throws StatementException, SQLException {
    for (String text : texts) {
      try (StatementAnalyzer analyzer = StatementAnalyzer.open(test.replica.currentFile())) {
        Analysis analysis = analyzer.analyze(text);
        List<StatementCommand> statements =
            new ArrayList<>(
                analysis.statements().stream()
                    .map(each ->
                        new StatementCommand(new StatementCall(each.sql()), Kind.DEFINITION))
                    .toList());
        statements.set(0, statements.getFirst().withSchemaDigest(analysis.schemaDigest()));
        assertThat(test.applyOne(TestReplica.execute(SESSION, ++sequence, statements)))
            .isInstanceOf(CommandResult.Executed.class);
      }
    }
  }

  private void assertGuards(String isolation, boolean hasUtcTimestamps) {
    assertThat(test.replica.settings().defaultIsolation()).isEqualTo(isolation);
    assertThat(test.replica.settings().hasUtcTimestamps()).isEqualTo(hasUtcTimestamps);
  }

  @Test
  void newDatabaseIsNotGuarded() throws Exception {
    found(FoundDatabaseTest.STANDARD);
    define(TIMED);

    assertGuards("read committed", false);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"timestamp(3)", "TIMESTAMPTZ", "DATETIME", "TIMESTAMP[]", "TSRANGE", "TSTZRANGE"})
  void upgradedDatabaseWithTimestampsIsGuardedUntilItIsConfirmed(String type) throws Exception {
    upgradeAfter("CREATE TABLE visit (at " + type + ")");
    define("CREATE TABLE other (n INT)");
    assertGuards("serializable", true);

    define("ALTER DATABASE SET timestamps = local");
    assertGuards("serializable", false);

    define("ALTER DATABASE RESET default_transaction_isolation");
    assertGuards("read committed", false);
  }

  @Test
  void upgradedDatabaseWithoutTimestampsMayGetSome() throws Exception {
    upgradeAfter("CREATE TABLE day (timestamp DATE)");
    assertGuards("serializable", false);

    define(TIMED);
    test.reopen();

    assertGuards("serializable", false);
  }

  /** A member of format 6 would not store the rows. */
  @Test
  void format6StoresNeitherSetting() throws Exception {
    upgradeAfter("CREATE TABLE other (n INT)");

    assertThat(test.query("SELECT name FROM sqlite_lockstep_setting"))
        .containsExactly("cascading_drop", "sql_mode");
  }

  @ParameterizedTest
  @CsvSource({
    "CREATE VIEW one AS SELECT 1, read committed, false",
    "CREATE TABLE other (n INT), serializable, false",
    "CREATE TABLE old (at TIMESTAMP), serializable, true"
  })
  void switchFromSqlitesKindGuardsExistingTables(String before, String isolation, boolean isUtc)
      throws Exception {
    found(FoundDatabaseTest.SQLITE);
    define(before);
    assertGuards("serializable", false);

    define(SWITCH, TIMED);

    assertGuards(isolation, isUtc);
  }

  @Test
  void newDatabaseCanBeGuardedForOldRows() throws Exception {
    found(FoundDatabaseTest.STANDARD);

    define(
        TIMED,
        "ALTER DATABASE shop SET default_transaction_isolation TO 'SERIALIZABLE'",
        "ALTER DATABASE SET timestamps = utc");
    assertGuards("serializable", true);

    define("ALTER DATABASE shop SET default_transaction_isolation TO DEFAULT");
    assertGuards("read committed", true);
  }

  @ParameterizedTest
  @CsvSource({
    "SET default_transaction_isolation = 'repeatable read', 22023",
    "SET timestamps = berlin, 22023",
    "RESET timestamps, 22023",
    "other SET timestamps = local, 0AL01",
    "RESET, 42601",
    "shop RESET timestamps now, 42601"
  })
  void badChangeIsRefused(String change, String sqlState) {
    found(FoundDatabaseTest.STANDARD);

    assertRefused("ALTER DATABASE " + change, sqlState);
  }

  @Test
  void sqlitesKindHasNeitherSetting() {
    found(FoundDatabaseTest.SQLITE);

    assertRefused("ALTER DATABASE SET timestamps = local", "55000");
    assertRefused("ALTER DATABASE RESET default_transaction_isolation", "55000");
  }

  private void assertRefused(String sql, String sqlState) {
    assertThatThrownBy(() -> define(sql))
        .isInstanceOfSatisfying(
            StatementException.class, e -> assertThat(e.error().sqlState()).isEqualTo(sqlState));
  }
}
