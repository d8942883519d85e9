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
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.function.RandomKey;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.syntax.text.StatementKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A write that holds rows of the catalog does not run after DDL that has overtaken it. */
final class StaleCatalogRowsTest {
  private long sequence;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO t SELECT count(*) FROM pg_indexes",
        "INSERT INTO t VALUES (indexes())",
        "CALL note()",
        "CREATE TABLE u (a int); INSERT INTO u SELECT count(*) FROM pg_indexes"
      })
  void newIndexMakesTheDriverSendTheWriteAgain(String write, @TempDir Path directory)
      throws Exception {
    try (TestReplica replica = new TestReplica(directory)) {
      replica.apply(
          TestReplica.open(TestReplica.SESSION),
          new RaiseFormat(
              TestReplica.DATABASE,
              FirstFormat.CATALOG_DIGEST,
              new RandomKey(new byte[RandomKey.BYTES])));
      apply(analyze(SqlMode.SWITCH, replica), replica);
      apply(
          analyze(
              """
              CREATE TABLE t (a int);
              CREATE FUNCTION indexes() RETURNS bigint LANGUAGE sql
                RETURN (SELECT count(*) FROM pg_indexes);
              CREATE PROCEDURE note() LANGUAGE sql AS $$ INSERT INTO t VALUES (indexes()) $$
              """,
              replica),
          replica);
      Analysis stale = analyze(write, replica);
      Analysis unrelated = analyze("INSERT INTO t VALUES (1)", replica);

      apply(analyze("CREATE INDEX x ON t (a)", replica), replica);

      assertThat(apply(stale, replica))
          .isInstanceOfSatisfying(Failed.class, e -> assertThat(e.sqlState()).isEqualTo("55L01"));
      assertThat(apply(unrelated, replica)).isInstanceOf(Executed.class);
      assertThat(apply(analyze(write, replica), replica)).isInstanceOf(Executed.class);
    }
  }

  /** Analyses a text twice, in two spellings, so that the second finds the bodies cached. */
  private static Analysis analyze(String sql, TestReplica replica) throws Exception {
    try (StatementAnalyzer analyzer = StatementAnalyzer.open(replica.replica.currentFile())) {
      analyzer.analyze(sql + ";");
      return analyzer.analyze(sql);
    }
  }

  private CommandResult apply(Analysis analysis, TestReplica replica) {
    int digest = analysis.catalogDigest() != 0 ? analysis.catalogDigest() : analysis.schemaDigest();
    List<StatementCommand> commands = new ArrayList<>();
    for (AnalyzedStatement each : analysis.statements()) {
      StatementCommand.Kind kind =
          each.kind() == StatementKind.DML
              ? StatementCommand.Kind.CHANGE
              : StatementCommand.Kind.DEFINITION;
      commands.add(
          new StatementCommand(new StatementCall(each.sql()), kind)
              .withSchemaDigest(commands.isEmpty() ? digest : 0));
    }
    return replica.applyOne(TestReplica.execute(TestReplica.SESSION, ++sequence, commands));
  }
}
