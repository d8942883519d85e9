package dev.lockstep.server.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Executed;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.command.SessionContext;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.function.RandomKey;
import dev.lockstep.sql.runtime.function.SettingFunction;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A view must not get the built-in owner's rights because DROP ROLE has overtaken its creation. */
final class DroppedCreatorTest {
  private long sequence;

  @Test
  void definitionOfDroppedRoleFails(@TempDir Path directory) throws Exception {
    try (TestReplica replica = new TestReplica(directory)) {
      replica.apply(
          TestReplica.open(TestReplica.SESSION),
          new RaiseFormat(
              TestReplica.DATABASE, FirstFormat.OWNERS, new RandomKey(new byte[RandomKey.BYTES])));
      assertThat(apply("CREATE VIEW v AS SELECT 1", "ann", replica))
          .isInstanceOfSatisfying(Failed.class, e -> assertThat(e.sqlState()).isEqualTo("42704"));
      assertThat(apply("CREATE VIEW v AS SELECT 1", "", replica)).isInstanceOf(Executed.class);
    }
  }

  private CommandResult apply(String sql, String creator, TestReplica replica) throws Exception {
    SessionContext session =
        new SessionContext(null, SessionSettings.NONE.with(SettingFunction.CREATOR, creator));
    try (StatementAnalyzer analyzer = StatementAnalyzer.open(replica.replica.currentFile())) {
      AnalyzedStatement definition = analyzer.analyze(sql).statements().getFirst();
      StatementCommand command =
          new StatementCommand(
              new StatementCall(definition.sql()),
              StatementCommand.Kind.DEFINITION,
              StatementCommand.Rows.NONE,
              0,
              session);
      return replica.applyOne(
          TestReplica.execute(TestReplica.SESSION, ++sequence, List.of(command)));
    }
  }
}
