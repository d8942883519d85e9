package dev.lockstep.server.transaction;

import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.lock.Lock;
import dev.lockstep.server.lock.LockMode;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.MigratedTables;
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
record Footprint(List<KeyRange> reads, List<KeyRange> changes) {
  static final Footprint NONE = new Footprint(List.of(), List.of());

  /** More ranges than this are merged into their hulls. */
  private static final int RANGES_MAX = 1_024;

  /** Predicts the footprint of an autocommit write. */
  static Footprint of(StepRanges write, StatementAnalyzer analyzer) throws SQLException {
    if (write.statements().stream().anyMatch(Footprint::isVacuum)) {
      // Locks name their rows by rowids, which VACUUM may change.
      return new Footprint(List.of(), List.of(KeyRange.EVERYTHING));
    } else if (ScriptContext.containsDefinition(write.statements())) {
      return ofMigration(write.statements(), analyzer);
    }
    List<KeyRange> reads = new ArrayList<>(write.reads());
    List<KeyRange> changes = new ArrayList<>();
    for (int i = 0; i < write.statements().size(); i++) {
      StatementCommand statement = write.statements().get(i);
      if (StepRanges.writes(statement)) {
        changes.addAll(write.ranges().get(i).changesOfStoredRows(statement.call().parameterRows()));
        changes.addAll(write.ranges().get(i).possibleClaims());
        reads.addAll(write.ranges().get(i).checkedComputedKeys());
      }
    }
    return new Footprint(reads, changes);
  }

  private static boolean isVacuum(StatementCommand statement) {
    return statement.kind() == StatementCommand.Kind.VACUUM;
  }

  /** Returns the footprint of a transaction's commit. */
  static Footprint of(ExecutedSteps steps, StatementAnalyzer analyzer) throws SQLException {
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
  static List<KeyRange> tablesNamedIn(Stream<String> texts) {
    return texts
        .distinct()
        .flatMap(sql ->
            SqlTokens.of(sql).stream().filter(Footprint::isName).map(name -> name.unquoted(sql)))
        .distinct()
        .map(KeyRange::wholeTable)
        .toList();
  }

  /** Adds rows that a locking clause names. They meet locks as changed rows do. */
  Footprint with(List<KeyRange> locked) {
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
