package dev.lockstep.server.transaction.range;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.sql.ddl.hint.Hints;
import dev.lockstep.sql.facts.bytecode.Program;
import dev.lockstep.sql.facts.determinism.PragmaRules;
import dev.lockstep.sql.facts.rows.ExistingRows;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.RowLayout;
import dev.lockstep.sql.facts.rows.StatementRanges;
import dev.lockstep.sql.runtime.connection.ScriptConnection;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The key ranges that a list of statements may read and write. The statements are those of one
 * request in a transaction, or of one log entry.
 *
 * @param ranges the key ranges of each statement
 * @param skipping the statements of a program that are rewritten for SKIP LOCKED, by their new SQL
 */
public record StepRanges(
    List<StatementCommand> statements,
    List<StatementRanges> ranges,
    Map<String, SkippingPart> skipping) {
  public StepRanges(List<StatementCommand> statements, List<StatementRanges> ranges) {
    this(statements, ranges, Map.of());
  }

  /** Finds the key ranges that an SQL statement reads and writes under the committed schema. */
  public interface Source {
    StatementRanges of(String sql) throws SQLException;
  }

  public static StepRanges of(List<StatementCommand> statements, Source source)
      throws SQLException {
    List<StatementRanges> ranges = new ArrayList<>(statements.size());
    for (StatementCommand statement : statements) {
      boolean hasRanges = statement.kind() == Kind.CHANGE || isSelect(statement);
      ranges.add(
          hasRanges
              ? source.of(statement.call().sql()).narrowedFor(statement.call().parameterRows())
              : StatementRanges.OPAQUE);
    }
    return new StepRanges(statements, ranges);
  }

  /**
   * Whether all statements are queries that give the same result on a read-only connection as on
   * the write connection. That includes PRAGMAs that describe the data and not the connection, and
   * the EXPLAIN that reproduces a query's error.
   */
  public static boolean arePlainQueries(List<StatementCommand> statements) {
    for (StatementCommand statement : statements) {
      if (!isPlainQuery(statement)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isPlainQuery(StatementCommand statement) {
    return isSelect(statement)
        || (statement.kind() == Kind.QUERY && inspectsContent(statement.call().sql()));
  }

  private static boolean inspectsContent(String sql) {
    return sql.startsWith(Program.EXPLAIN)
        ? StatementShape.of(sql.substring(Program.EXPLAIN.length())).kind() == StatementKind.QUERY
        : sql.equals(Hints.NO_EFFECT) || PragmaRules.isOfTheContent(StatementShape.of(sql));
  }

  /** Whether the statement is a SELECT or VALUES, with or without WITH, or a program of them. */
  public static boolean isSelect(StatementCommand statement) {
    String sql = statement.call().sql();
    return statement.kind() == Kind.QUERY
        && (sql.regionMatches(true, 0, "SELECT", 0, 6)
            || sql.regionMatches(true, 0, "WITH", 0, 4)
            || sql.regionMatches(true, 0, "VALUES", 0, 6)
            || statement.isProgram());
  }

  public static boolean writes(StatementCommand statement) {
    return statement.kind() != Kind.QUERY && statement.kind() != Kind.SAVEPOINT;
  }

  public boolean writes() {
    return Iterables.any(statements, StepRanges::writes);
  }

  /**
   * Whether any statement makes changes that cannot be expressed as key ranges, for example a
   * schema change. Comparing key ranges then cannot tell which later statements depend on those
   * changes.
   */
  public boolean hasHiddenEffects() {
    for (int i = 0; i < ranges.size(); i++) {
      if (ranges.get(i).isOpaque() && statements.get(i).kind() != Kind.QUERY) {
        return true;
      }
    }
    return false;
  }

  public boolean returnsRows() {
    return Iterables.any(statements, each -> each.rows() != StatementCommand.Rows.NONE);
  }

  /**
   * Whether SQLite's update hook can be used to find out which rows these statements change. That
   * requires a single write statement with known key ranges.
   */
  public boolean canCapture() {
    return ranges.size() == 1
        && statements.get(0).kind() == Kind.CHANGE
        && !ranges.get(0).isOpaque()
        && !isCall();
  }

  /** Whether this is a single program, whose ranges a {@link CallCapture} can narrow. */
  public boolean isCall() {
    return ranges.size() == 1 && ranges.get(0).parts() != null;
  }

  /**
   * Returns the statement's parameter values, one array per execution. Use only if there is a
   * single statement.
   */
  public List<Object[]> parameterRows() {
    return statements.get(0).call().parameterRows();
  }

  /**
   * Returns the key ranges that the statements may read, computed from their SQL and parameters
   * without querying the database.
   */
  public List<KeyRange> reads() {
    if (ranges.size() == 1) {
      return ranges.get(0).reads(parameterRows());
    }
    List<KeyRange> reads = new ArrayList<>();
    for (int i = 0; i < ranges.size(); i++) {
      reads.addAll(ranges.get(i).reads(statements.get(i).call().parameterRows()));
    }
    return reads;
  }

  /**
   * Whether {@link #reads(ScriptConnection)}, which looks up join keys, may return narrower ranges
   * than {@link #reads()}.
   */
  public boolean needsLookups() {
    return ranges.size() == 1 && ranges.get(0).needsLookups();
  }

  /**
   * Returns the key ranges that the statements may read. For a join, narrows the ranges by looking
   * up the join keys on the given connection.
   */
  public List<KeyRange> reads(ScriptConnection connection) throws SQLException {
    try {
      return needsLookups() ? ranges.get(0).reads(parameterRows(), connection) : reads();
    } catch (SQLException e) {
      if (!SqlErrors.classify(e).isStatementError()) {
        throw e;
      }
      // Looking up the join keys failed, because this connection has a different schema than the
      // SQL was analyzed for. Fall back to the wider key ranges that need no lookup.
      return reads();
    }
  }

  /** Returns all key ranges that the statements could change, whatever the database contains. */
  public List<KeyRange> coarseChanges() {
    List<KeyRange> changes = new ArrayList<>();
    for (int i = 0; i < ranges.size(); i++) {
      if (writes(statements.get(i))) {
        changes.addAll(ranges.get(i).coarseChanges(statements.get(i).call().parameterRows()));
      }
    }
    return changes;
  }

  /**
   * Whether a rowid that SQLite assigns during these statements may be returned to the client, or
   * copied to another table by a trigger.
   */
  public boolean exposesRowids() {
    return Iterables.any(appendedTables(), this::seesRowidsOf)
        && (returnsRows()
            || new HashSet<>(Lists.transform(coarseChanges(), KeyRange::table)).size() > 1);
  }

  /**
   * Whether the results or changes of these statements depend on the rowids that SQLite assigns.
   */
  public boolean dependsOnRowids() {
    return exposesRowids() || Iterables.any(ranges, StatementRanges::generatesFromRowids);
  }

  /** See {@link ExistingRows#among}. The changes of several statements stay as they are. */
  public List<KeyRange> existingRowsAmong(List<KeyRange> changes, int keysMax) {
    return ranges.size() == 1
        ? ExistingRows.among(changes, ranges.get(0), parameterRows(), keysMax)
        : changes;
  }

  /** See {@link StatementRanges#layoutOf}. */
  public RowLayout layoutOf(String table) {
    return ranges.stream()
        .map(each -> each.layoutOf(table))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  public boolean mayGiveRowid(String table) {
    return Iterables.any(ranges, each -> each.mayGiveRowid(table));
  }

  /** Whether the table's changed rows are handed to AFTER triggers. */
  public boolean firesTriggersOf(String table) {
    return statements.stream()
        .filter(StatementCommand::isProgram)
        .flatMap(program -> RoutineProgram.parse(program.call().sql()).statements().stream())
        .flatMap(write -> write.reactions().stream())
        .anyMatch(reaction -> reaction.table().equals(table));
  }

  /** Widens the reads of written tables to all columns, since a row is listed as a whole. */
  public List<KeyRange> withWholeRows(List<KeyRange> reads) {
    return reads.stream()
        .map(read ->
            read.isCounter() || layoutOf(read.table()) == null ? read : read.withAllColumns())
        .toList();
  }

  /** Returns the statements with each DELETE {@linkplain StatementRanges#rowByRow row by row}. */
  public List<StatementCommand> rowByRow() {
    List<StatementCommand> all = new ArrayList<>(statements);
    for (int i = 0; i < all.size(); i++) {
      StatementCall call = all.get(i).call();
      Map<String, StatementRanges> parts = ranges.get(i).parts();
      String sql = ranges.get(i).rowByRow();
      if (parts != null && Iterables.any(parts.values(), part -> part.rowByRow() != null)) {
        sql =
            RoutineProgram.parse(call.sql())
                .mapSql(part -> rowByRow(part, parts.get(part.text())))
                .text();
      }
      if (sql != null) {
        all.set(i, all.get(i).withCall(call.withSql(sql)));
      }
    }
    return all;
  }

  private static Op.Sql rowByRow(Op.Sql part, StatementRanges ranges) {
    return ranges == null || ranges.rowByRow() == null
        ? part
        : part.with(ranges.rowByRow(), part.arguments());
  }

  public boolean seesRowidsOf(String table) {
    return Iterables.any(ranges, each -> each.seesRowidsOf(table));
  }

  /** Returns the tables in which SQLite may assign rowids to rows that these statements insert. */
  public Set<String> appendedTables() {
    if (ranges.size() == 1 && ranges.get(0).appendedTables().isEmpty()) {
      return Set.of();
    }
    Set<String> tables = new HashSet<>(0);
    for (int i = 0; i < ranges.size(); i++) {
      if (!ranges.get(i).appendedTables().isEmpty()) {
        tables.addAll(ranges.get(i).appendedTables(statements.get(i).call().parameterRows()));
      }
    }
    return tables;
  }
}
