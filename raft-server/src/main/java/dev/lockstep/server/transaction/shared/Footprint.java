package dev.lockstep.server.transaction.shared;

import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.lock.Lock;
import dev.lockstep.server.lock.LockMode;
import dev.lockstep.server.transaction.range.StepRanges;
import dev.lockstep.server.transaction.script.ExecutedSteps;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.MigratedTables;
import dev.lockstep.sql.facts.rows.ProgramArguments;
import dev.lockstep.sql.facts.rows.ProgramArguments.Execution;
import dev.lockstep.sql.facts.rows.StatementRanges;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The ranges in which a log entry may meet row locks. */
public record Footprint(List<KeyRange> reads, List<KeyRange> changes) {
  public static final Footprint NONE = new Footprint(List.of(), List.of());

  /** More ranges than this are merged into their hulls. */
  private static final int RANGES_MAX = 1_024;

  /** A longer batch of a program counts as using its whole tables. */
  private static final int CALLS_MAX = 128;

  /** Predicts the footprint of an autocommit write. */
  public static Footprint of(StepRanges write, StatementAnalyzer analyzer) throws SQLException {
    if (write.statements().stream().anyMatch(Footprint::isVacuum)) {
      // Locks name their rows by rowids, which VACUUM may change.
      return new Footprint(List.of(), List.of(KeyRange.EVERYTHING));
    } else if (ScriptContext.containsDefinition(write.statements())) {
      return ofMigration(write.statements(), analyzer);
    }
    Footprint all = new Footprint(new ArrayList<>(), new ArrayList<>());
    for (int i = 0; i < write.statements().size(); i++) {
      StatementCommand statement = write.statements().get(i);
      StatementRanges ranges = write.ranges().get(i);
      List<Execution> executions = executionsOf(statement, ranges);
      if (executions == null) {
        all.add(ranges, statement.call().parameterRows(), StepRanges.writes(statement));
        continue;
      }
      for (Execution each : executions) {
        all.add(ranges.parts().get(each.sql()), each.parameterRows(), /* writes= */ true);
      }
    }
    return all;
  }

  /** Returns the statements of a program with their known keys, or null if its tables must do. */
  private static List<Execution> executionsOf(StatementCommand statement, StatementRanges ranges) {
    List<Object[]> rows = statement.call().parameterRows();
    if (ranges.parts() == null || rows.isEmpty() || rows.size() > CALLS_MAX) {
      return null;
    }
    RoutineProgram program = RoutineProgram.parse(statement.call().sql());
    List<Execution> all = new ArrayList<>();
    for (Object[] values : rows) {
      List<Execution> ofCall = ProgramArguments.of(program, values);
      if (ofCall == null) {
        return null;
      }
      all.addAll(ofCall);
    }
    return all;
  }

  private void add(StatementRanges statement, List<Object[]> parameterRows, boolean writes) {
    reads.addAll(statement.reads(parameterRows));
    if (writes) {
      reads.addAll(statement.checkedComputedKeys());
      changes.addAll(statement.changesOfStoredRows(parameterRows));
      changes.addAll(statement.possibleClaims());
    }
  }

  private static boolean isVacuum(StatementCommand statement) {
    return statement.kind() == StatementCommand.Kind.VACUUM;
  }

  /** Returns the footprint of a transaction's commit. */
  public static Footprint of(ExecutedSteps steps, StatementAnalyzer analyzer) throws SQLException {
    return steps.definesSchema()
        ? ofMigration(
            steps.list().stream().flatMap(step -> step.step.statements().stream()).toList(),
            analyzer)
        : new Footprint(steps.reads(), steps.changes());
  }

  /**
   * No ranges are known after DDL. So each name in a write counts as a table, and so does whatever
   * views, triggers and cascades lead to.
   */
  private static Footprint ofMigration(
      List<StatementCommand> statements, StatementAnalyzer analyzer) throws SQLException {
    List<String> writes =
        statements.stream()
            .filter(statement -> statement.kind() == StatementCommand.Kind.CHANGE)
            .flatMap(Footprint::textsOf)
            .distinct()
            .toList();
    if (writes.isEmpty()) {
      return NONE;
    }
    MigratedTables reached = analyzer.migratedTables(analyzer.schemaVersion());
    if (reached == null) {
      return new Footprint(List.of(), List.of(KeyRange.EVERYTHING));
    }
    writes.forEach(reached::add);
    statements.stream()
        .filter(Footprint::createsTrigger)
        .forEach(trigger -> reached.add(trigger.call().sql()));
    Stream<KeyRange> tables = reached.changed().stream().map(KeyRange::wholeTable);
    return new Footprint(
        List.of(), Stream.concat(tablesNamedIn(writes.stream()).stream(), tables).toList());
  }

  private static Stream<String> textsOf(StatementCommand statement) {
    String sql = statement.call().sql();
    return statement.isProgram() ? RoutineProgram.textsIn(sql).stream() : Stream.of(sql);
  }

  private static boolean createsTrigger(StatementCommand statement) {
    return statement.kind() == StatementCommand.Kind.DEFINITION
        && Words.of(statement.call().sql()).are(0, "CREATE", "TRIGGER");
  }

  /** Returns a whole table for each name in the texts. */
  public static List<KeyRange> tablesNamedIn(Stream<String> texts) {
    return texts
        .distinct()
        .flatMap(sql ->
            SqlTokens.of(sql).stream().filter(Footprint::isName).map(name -> name.unquoted(sql)))
        .distinct()
        .map(KeyRange::wholeTable)
        .toList();
  }

  /** Adds rows that a locking clause names. They meet locks as changed rows do. */
  public Footprint with(List<KeyRange> locked) {
    return new Footprint(reads, Stream.concat(changes.stream(), locked.stream()).toList());
  }

  private static boolean isName(SqlToken token) {
    return token.type() == SqlToken.Type.WORD || token.type() == SqlToken.Type.QUOTED;
  }

  List<Lock> locks() {
    return Stream.concat(
            locks(LockMode.CHANGED_ROW, changes),
            locks(LockMode.SHARED_ROW, reads).filter(read -> read.range().table() != null))
        .toList();
  }

  private static Stream<Lock> locks(LockMode mode, List<KeyRange> ranges) {
    List<KeyRange> rows = ranges.stream().filter(range -> !range.isCounter()).distinct().toList();
    return (rows.size() > RANGES_MAX ? KeyRange.hulls(rows) : rows)
        .stream().map(range -> new Lock(mode, range));
  }
}
