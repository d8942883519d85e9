package dev.lockstep.server.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionId;
import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.protocol.ZoneOffsets;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.command.SessionContext;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.runtime.function.RandomKey;
import dev.lockstep.sql.runtime.stored.SqlMode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A statement that comes without its client's time zone does not affect the next statement. */
final class LeftOutZoneTest {
  private static final List<String> SCHEMA =
      List.of(
          "CREATE TABLE booking (starts timestamptz, note text)",
          "CREATE INDEX by_start ON booking (starts)",
          "INSERT INTO booking (starts) VALUES ('2024-01-01 10:00+00'), ('2024-01-02 10:00+00')",
          "ANALYZE");

  /** For an index with samples, SQLite computes the query's constant when it compiles the query. */
  @Test
  void queryInLocalTimeIsAcceptedAfterDefinitionInTheSameTransaction(@TempDir Path directory)
      throws Exception {
    try (LeaderAndFollower cluster = new LeaderAndFollower(directory)) {
      SessionId session = cluster.openSession(1);
      RandomKey key = new RandomKey(new byte[RandomKey.BYTES]);
      cluster.apply(new RaiseFormat(TestReplica.DATABASE, Command.FORMAT_VERSION, key));
      cluster.execute(session, SqlMode.CREATION.toArray(String[]::new));
      for (String sql : SCHEMA) {
        Command command =
            TestReplica.execute(session, cluster.nextSequence(session), withoutZone(cluster, sql));
        assertThat(cluster.apply(command)).isInstanceOf(CommandResult.Executed.class);
      }
      List<StatementCommand> definition = withoutZone(cluster, "CREATE TABLE other (x int)");
      TestTransaction transaction = cluster.begin(session);
      assertThat(transaction.send(() -> transaction.take(definition)).answer())
          .isInstanceOf(CommandResult.Executed.class);
      StatementAnalyzer analyzer = cluster.leader.parts.analyzer;
      List<String> query = List.of("SELECT note FROM booking WHERE starts >= '2024-01-02 00:00'");

      transaction.provisional.beginRequest();
      try {
        assertThat(transaction.provisional.schema().analyze(analyzer, query)).hasSize(1);
      } finally {
        transaction.provisional.endRequest();
      }
    }
  }

  private static List<StatementCommand> withoutZone(LeaderAndFollower cluster, String sql) {
    StatementCommand plain = TestReplica.statement(cluster.analyze(sql).sql());
    SessionContext session = new SessionContext(ZoneOffsets.LEFT_OUT, SessionSettings.NONE);
    return List.of(
        new StatementCommand(plain.call(), plain.kind(), plain.rows(), 0, session)
            .withSchemaDigest(cluster.analysis(sql).schemaDigest()));
  }
}
