package dev.lockstep.server.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Executed;
import dev.lockstep.server.command.CommandResult.Failed;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.function.RandomKey;
import dev.lockstep.sql.runtime.stored.SqlMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A DO block is decided during its analysis, so other DDL can overtake that decision. */
final class StaleBlockTest {
  private static final String BLOCK =
      "DO $$ BEGIN IF to_regclass('x') IS NOT NULL THEN DROP TABLE t; END IF; END $$";

  private long sequence;

  @ParameterizedTest
  @ValueSource(strings = {"CREATE INDEX x ON t (a)", "CREATE TABLE x (a int)"})
  void blockThatFoundNothingToDoIsSentAgain(String overtaking, @TempDir Path directory)
      throws Exception {
    try (TestReplica replica = new TestReplica(directory)) {
      replica.apply(
          TestReplica.open(TestReplica.SESSION),
          new RaiseFormat(TestReplica.DATABASE, 4, new RandomKey(new byte[RandomKey.BYTES])));
      apply(analyze(SqlMode.SWITCH, replica), replica);
      apply(analyze("CREATE TABLE t (a int)", replica), replica);
      Analysis block = analyze(BLOCK, replica);
      assertThat(apply(block, replica)).isInstanceOf(Executed.class);

      apply(analyze(overtaking, replica), replica);

      assertThat(apply(block, replica))
          .isInstanceOfSatisfying(Failed.class, e -> assertThat(e.sqlState()).isEqualTo("55L01"));
    }
  }

  private static Analysis analyze(String sql, TestReplica replica) throws Exception {
    try (StatementAnalyzer analyzer = StatementAnalyzer.open(replica.replica.currentFile())) {
      return analyzer.analyze(sql);
    }
  }

  private CommandResult apply(Analysis analysis, TestReplica replica) {
    List<StatementCommand> commands = new ArrayList<>();
    for (AnalyzedStatement each : analysis.statements()) {
      commands.add(
          new StatementCommand(new StatementCall(each.sql()), StatementCommand.Kind.DEFINITION)
              .withSchemaDigest(commands.isEmpty() ? analysis.schemaDigest() : 0));
    }
    return replica.applyOne(TestReplica.execute(TestReplica.SESSION, ++sequence, commands));
  }
}
