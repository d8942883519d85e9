package dev.lockstep.server.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.CommandResult;
import dev.lockstep.server.command.CommandResult.Executed;
import dev.lockstep.server.command.RaiseFormat;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.sql.facts.bytecode.StatementCost.Loops;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.function.RandomKey;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.stored.SqlMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which statements of a routine get a probe, and the fuel that it charges on a replica. */
final class ProbesTest {
  private static final String SCHEMA =
      """
      CREATE TABLE shop (id INTEGER PRIMARY KEY, total BIGINT);
      CREATE TABLE sale (id INTEGER PRIMARY KEY, shop INT NOT NULL REFERENCES shop ON DELETE CASCADE,
        day INT NOT NULL, amount INT);
      CREATE INDEX sale_day ON sale (shop, day);
      INSERT INTO shop VALUES (1, 0), (2, 0)
      """;

  private static final String SUM =
      "UPDATE shop SET total = (SELECT sum(amount) FROM sale WHERE shop = k AND amount > 0) WHERE"
          + " id = k";

  private TestReplica replica;
  private long sequence;

  @BeforeEach
  void open(@TempDir Path directory) throws Exception {
    replica = new TestReplica(directory);
    replica.apply(
        TestReplica.open(TestReplica.SESSION),
        new RaiseFormat(TestReplica.DATABASE, 4, new RandomKey(new byte[RandomKey.BYTES])));
    execute(SqlMode.SWITCH);
    execute(SCHEMA);
  }

  @AfterEach
  void close() {
    replica.close();
  }

  @Test
  void statementsHaveTheirCostClasses() throws Exception {
    String cases =
        """
        free: UPDATE sale SET amount = 1 WHERE id = k
        free: INSERT INTO sale (shop, day) VALUES (k, k)
        free: PERFORM day FROM sale WHERE shop = k ORDER BY day DESC LIMIT 3
        free: SELECT max(day) INTO k FROM sale WHERE shop = k
        free: PERFORM EXISTS (SELECT 1 FROM sale WHERE shop = k)
        free: FOREACH k IN ARRAY ARRAY[k, 2] LOOP END LOOP
        probe: DELETE FROM sale WHERE shop = k AND day BETWEEN k AND k + 7
        probe: UPDATE sale SET day = day + 1 WHERE shop = k AND amount > k
        probe: UPDATE sale SET amount = 0 WHERE id > k
        probe: SELECT count(*) INTO k FROM sale
        probe: SELECT max(amount) INTO k FROM sale WHERE shop = k
        probe: SELECT sum(day) INTO k FROM sale WHERE shop = k LIMIT 1
        probe: PERFORM day FROM sale WHERE shop = k ORDER BY amount LIMIT 1
        probe: PERFORM day FROM sale WHERE shop = k AND amount = 5 LIMIT 1
        probe: PERFORM day FROM sale WHERE shop = k LIMIT k
        probe: PERFORM total FROM sale s JOIN shop p ON p.id = s.amount WHERE s.shop = k
        dry run: PERFORM 1 FROM sale WHERE amount = k LIMIT 1
        dry run: PERFORM 1 FROM sale WHERE shop IN (k, 2)
        dry run: PERFORM 1 FROM sale WHERE shop = (SELECT total FROM shop WHERE id = k)
        dry run: PERFORM 1 FROM sale a JOIN sale b USING (shop) WHERE a.shop = k
        dry run: PERFORM sum(amount) OVER (ORDER BY day) FROM sale WHERE shop = k
        dry run: DELETE FROM shop WHERE id = k
        long write: PERFORM 1 FROM generate_series(1, k)
        """;
    List<String> found = new ArrayList<>();
    for (String line : cases.lines().toList()) {
      String sql = line.substring(line.indexOf(':') + 2);
      found.add(classOf(block(sql + "; UPDATE shop SET total = 0 WHERE id = 1")) + ": " + sql);
    }
    assertThat(found).containsExactlyElementsOf(cases.lines().toList());
  }

  @Test
  void callThatOnlyReadsHasNoProbes() throws Exception {
    assertThat(classOf(block("SELECT count(*) INTO k FROM sale"))).isEqualTo("free");
  }

  @Test
  void rangeThatHasGrownSinceTheTranslationIsOverBudget() throws Exception {
    AnalyzedStatement call = block(SUM);
    sell(1, 10);
    sell(2, 6_000);
    assertThat(apply(call, 0)).isInstanceOf(Executed.class);

    sell(1, 6_000);

    assertThat(apply(call, 0)).isEqualTo(new CommandResult.OverBudget(5_000));
    assertThat(replica.query("SELECT total FROM shop WHERE id = 1")).containsExactly("10");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"ANALYZE", "DROP INDEX sale_day", "CREATE INDEX other ON sale (shop, amount)"})
  void everyPlanUsesTheSameFuel(String changeOfPlan) throws Exception {
    AnalyzedStatement call = block(SUM);
    sell(1, 6_000);
    sell(2, 500);
    long instructions =
        call.program().code().routines().stream().mapToLong(each -> each.code().size()).sum();

    execute(changeOfPlan);

    assertThat(apply(call, 5_999 + instructions)).isInstanceOf(CommandResult.OverBudget.class);
    assertThat(apply(call, 6_000 + instructions)).isInstanceOf(Executed.class);
  }

  private static String classOf(AnalyzedStatement call) {
    if (call.cost().loops() != Loops.NONE) {
      return call.cost().loops() == Loops.RECURSIVE ? "long write" : "dry run";
    }
    return call.program().code().routines().get(1).code().stream()
            .anyMatch(Op.Charge.class::isInstance)
        ? "probe"
        : "free";
  }

  private void sell(int shop, int rows) throws Exception {
    execute(
        "INSERT INTO sale (shop, day, amount) SELECT %s, n, 1 FROM generate_series(1, %s) n"
            .formatted(shop, rows));
  }

  private AnalyzedStatement block(String body) throws Exception {
    return analyze("DO $$ DECLARE k int := 1; BEGIN " + body + "; END $$").statements().get(0);
  }

  private CommandResult apply(AnalyzedStatement call, long fuel) throws Exception {
    StatementCommand program =
        new StatementCommand(new StatementCall(call.sql()), Kind.CHANGE)
            .withSchemaDigest(analyze("DELETE FROM sale").schemaDigest());
    return replica.applyOne(
        TestReplica.execute(TestReplica.SESSION, ++sequence, List.of(program))
            .withOperationsMax(fuel));
  }

  private void execute(String sql) throws Exception {
    List<StatementCommand> commands = new ArrayList<>();
    Analysis analysis = analyze(sql);
    for (AnalyzedStatement statement : analysis.statements()) {
      commands.add(new StatementCommand(new StatementCall(statement.sql()), Kind.DEFINITION));
    }
    commands.set(0, commands.get(0).withSchemaDigest(analysis.schemaDigest()));
    assertThat(replica.applyOne(TestReplica.execute(TestReplica.SESSION, ++sequence, commands)))
        .isInstanceOf(Executed.class);
  }

  private Analysis analyze(String sql) throws Exception {
    try (StatementAnalyzer analyzer = StatementAnalyzer.open(replica.replica.currentFile())) {
      return analyzer.analyze(sql);
    }
  }
}
