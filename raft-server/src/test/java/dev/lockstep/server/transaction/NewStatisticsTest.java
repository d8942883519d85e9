package dev.lockstep.server.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.apply.TestReplica;
import dev.lockstep.server.apply.TestTransaction;
import dev.lockstep.server.command.CommandResult.Executed;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.sql.file.TableStatistics;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Statistics change no key range, but they can change the plans of an open transaction. */
final class NewStatisticsTest extends TransactionFixture {
  /** Replicas apply every entry to its end, so the slow commit would block them. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void commitThatNewStatisticsHaveMadeSlowStaysOutOfTheLog(boolean hasLaterStep) throws Exception {
    given(
        "CREATE TABLE item (id INTEGER PRIMARY KEY)",
        "CREATE TABLE small (id INTEGER PRIMARY KEY, n)",
        "WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 5000) INSERT INTO item"
            + " SELECT i FROM n",
        "INSERT INTO small VALUES (2, 0)",
        "CREATE TABLE task (owner, state, note)",
        "CREATE INDEX by_owner ON task (owner)",
        "CREATE INDEX by_state ON task (state)",
        "INSERT INTO task SELECT item.id, 0, '' FROM item, (SELECT 1 FROM item LIMIT 20)",
        "ANALYZE");
    TestTransaction job =
        begin(
            alice,
            "UPDATE small SET n = (SELECT count(*) FROM item WHERE id <= 100 AND NOT EXISTS"
                + " (SELECT note FROM task WHERE owner = -item.id AND state = 0)) WHERE id = 2");
    Map<String, List<Long>> misleading =
        Map.of("by_owner", List.of(100_000L, 10_000L), "by_state", List.of(100_000L, 1L));
    store(new TableStatistics("task", new TreeMap<>(misleading)));
    if (hasLaterStep) {
      job.step("INSERT INTO small VALUES (3, 0)");
    }

    assertLost("40001", job::commit);
  }

  private void store(TableStatistics statistics) {
    List<StatementCommand> definitions =
        statistics.definitions().stream()
            .map(sql -> new StatementCommand(new StatementCall(sql), Kind.DEFINITION))
            .toList();
    assertThat(
            cluster.apply(
                new ExecuteCommand(
                    TestReplica.DATABASE, carol, 1, cluster.clockMillis, 1, false, definitions)))
        .isInstanceOf(Executed.class);
  }
}
