package dev.lockstep.server.query;

import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.execute.ValueLimit;
import dev.lockstep.server.request.QueryMemoryGuard;
import dev.lockstep.server.transaction.script.StepCost;
import dev.lockstep.sql.facts.bytecode.PairwiseCalls;
import dev.lockstep.sql.facts.bytecode.StatementCost.Loops;
import dev.lockstep.sql.facts.rows.KeyedInsert;
import dev.lockstep.sql.pipeline.PlanReport;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.NodeValues;
import dev.lockstep.sql.pipeline.statement.ProgramFacts;
import dev.lockstep.sql.pipeline.statement.RowLock;
import dev.lockstep.sql.pipeline.statement.WaitClause;
import dev.lockstep.sql.runtime.connection.QueryMemory;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.feed.FeedStatement;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.system.SystemRead;
import dev.lockstep.sql.syntax.DatabaseCommand;
import dev.lockstep.sql.syntax.text.StatementKind;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The statements of an Execute request, split and validated before any of them runs.
 *
 * @param statements the statements in order; empty if the SQL contains only comments
 * @param writes whether any statement must go through the log
 * @param usesSession whether any statement reads session values such as {@code changes()}
 * @param schemaVersion the schema version under which all statements were analyzed, or {@link
 *     Analysis#NO_VERSION} if they have no common version
 * @param schemaDigest see {@link Analysis#schemaDigest}
 * @param catalogDigest see {@link Analysis#catalogDigest}
 * @param settings the settings that the request has brought
 */
public record Plan(
    List<Statement> statements,
    boolean writes,
    boolean usesSession,
    int schemaVersion,
    int schemaDigest,
    int catalogDigest,
    SessionSettings settings) {
  private static final Set<String> GROWING =
      Set.of("INSERT", "REPLACE", "UPDATE", "WITH", "CREATE", "ALTER");

  /**
   * A plan is not assumed to run quickly if it handles more than this many text or blob values that
   * could be large.
   */
  private static final int SHORT_VALUES_MAX = 100;

  /**
   * A single statement.
   *
   * @param call the SQL of this statement only, with its parameter rows
   * @param tableDigest see {@link Analysis#tableDigests}; 0 for none
   * @param textUpdates see {@link Analysis#textUpdates}
   */
  public record Statement(
      StatementCall call, AnalyzedStatement analyzed, int tableDigest, List<String> textUpdates) {
    /**
     * Returns the call whose rows answer this query. For a readable plan, makes the report first.
     *
     * @param notes lines for the end of such a report
     */
    StatementCall toRun(SqliteReader reader, QueryMemory room, List<String> notes)
        throws SQLException {
      return analyzed.planRequest() == null
          ? call
          : new StatementCall(
              PlanReport.query(reader, room, analyzed, call.parameterRows().get(0), notes));
    }
  }

  /** Whether the planned statements run in autocommit mode or within a transaction. */
  public enum Purpose {
    AUTOCOMMIT,
    /** A query in a transaction that is no step of it. */
    EARLY_READ,
    TRANSACTION
  }

  /**
   * Returns the digest by which replicas check the schema before the first statement, or 0. Most
   * plain queries need none: a transaction reaches the log only with a write or a row lock, whose
   * digest covers them.
   */
  public int guard() {
    if (catalogDigest != 0) {
      return catalogDigest;
    }
    return writes || rowLock() != null ? schemaDigest : 0;
  }

  /**
   * Returns whether the plan may enlarge the database. DELETE does not count, so it is never
   * rejected because of the database's size.
   */
  public boolean mayGrow() {
    return writes && statements.stream().anyMatch(statement -> mayGrow(statement.analyzed()));
  }

  /**
   * Returns whether the statement may enlarge the database. An ALTER FEED that changes only the
   * retention period does not count, because a shorter retention is a way to free space.
   */
  private static boolean mayGrow(AnalyzedStatement statement) {
    if (statement.program() != null) {
      return statement.program().parts().stream()
          .anyMatch(part -> part.statement().writes() && mayGrow(part.statement()));
    }
    return GROWING.contains(verb(statement)) && !FeedStatement.altersOnlyRetention(statement.sql());
  }

  /** Whether a statement calls a routine or fires trigger functions. */
  public boolean hasProgram() {
    for (Statement statement : statements) {
      if (statement.analyzed().program() != null) {
        return true;
      }
    }
    return false;
  }

  /** Whether a single uninterruptible SQLite operation of the plan may take hours. */
  public boolean mayHang() {
    for (Statement statement : statements) {
      PairwiseCalls calls = statement.analyzed().cost().pairwiseCalls();
      if (calls != null && statement.call().parameterRows().stream().anyMatch(calls::mayTakeLong)) {
        return true;
      }
    }
    return false;
  }

  /** Returns the most expensive kind of loop in any statement of the plan. */
  public Loops loops() {
    Loops worst = Loops.NONE;
    for (Statement statement : statements) {
      Loops loops = statement.analyzed().cost().loops();
      worst = loops.compareTo(worst) > 0 ? loops : worst;
    }
    return worst;
  }

  /**
   * Returns how many large text or blob values a single statement of the plan may hold in memory at
   * once.
   */
  public int largeValues() {
    int most = 0;
    for (Statement statement : statements) {
      most = Math.max(most, statement.analyzed().cost().largeValues());
    }
    return most;
  }

  /**
   * Returns whether the statements are certain to run quickly, however large the tables are. This
   * is judged from their SQLite bytecode. A larger request may still take longer.
   */
  public boolean isPlainlyShort() {
    long values = 0;
    for (Statement statement : statements) {
      values +=
          (long) statement.analyzed().cost().largeValues()
              * statement.call().parameterRows().size();
    }
    return values <= SHORT_VALUES_MAX
        && loops() == Loops.NONE
        && schemaVersion != Analysis.NO_VERSION
        && !mayHang();
  }

  /**
   * Returns the plan's estimated cost: what kind of loops it has, how large its values may be, and
   * whether it may ignore interrupts. Used when the plan runs in a transaction, or when the leader
   * tries out a write before proposing it.
   */
  public StepCost cost(QueryMemoryGuard memory) {
    return new StepCost(loops(), new ValueLimit(memory.valueBytesMax(largeValues())), mayHang());
  }

  /** Returns whether the plan is a VACUUM, which cannot run in a transaction. */
  public boolean isVacuum() {
    return isVacuum(statements.get(0).analyzed());
  }

  /**
   * Returns which kind of node-specific values, such as system tables, the plan's statement reads.
   * Returns {@code NONE} unless the plan has exactly one statement. That suffices in a transaction,
   * where a request may not combine such a query with other statements.
   */
  public NodeValues nodeValues() {
    return statements.size() == 1 ? statements.get(0).analyzed().nodeValues() : NodeValues.NONE;
  }

  /**
   * Returns whether the plan reads only values that differ between nodes, such as this node's
   * settings. Replicas could not reproduce the result, so such a query is left out of a
   * transaction's log entry.
   */
  public boolean isOfTheNode() {
    return nodeValues() == NodeValues.ALONE || nodeValues() == NodeValues.FUNCTION;
  }

  /** Returns whether the plan reads both system tables and user tables. */
  public boolean joinsSystemTables() {
    return systemRead() != null && nodeValues() == NodeValues.WITH_ROWS;
  }

  /**
   * Returns the plan's statement if it may be an INSERT or REPLACE, so that the leader can generate
   * its primary keys in advance. Returns null if the plan is anything other than one such
   * statement, or has too many rows of parameters.
   */
  public Statement soleInsert() {
    Statement only = statements.size() == 1 ? statements.get(0) : null;
    return only != null
            && only.analyzed().writes()
            && Set.of("INSERT", "REPLACE", "WITH").contains(verb(only.analyzed().withoutTriggers()))
            && isSmallEnoughForKeys(only)
        ? only
        : null;
  }

  private static boolean isSmallEnoughForKeys(Statement insert) {
    long rows = insert.call().parameterRows().size();
    return rows <= KeyedInsert.ROWS_MAX
        || (insert.analyzed().returnsRows()
            && rows * (insert.call().parameterCount() + 1) <= KeyedInsert.VALUES_MAX);
  }

  /** Returns whether the plan acquires or releases named locks. Such a plan does nothing else. */
  public boolean usesNamedLocks() {
    return statements.size() == 1 && statements.get(0).analyzed().usesNamedLocks();
  }

  /** Returns the plan's only statement if it creates, moves or drops a database, or else null. */
  public DatabaseCommand databaseCommand() {
    return statements.size() == 1 ? databaseCommand(statements.get(0).analyzed()) : null;
  }

  static DatabaseCommand databaseCommand(AnalyzedStatement statement) {
    return statement.access() == null ? null : statement.access().database();
  }

  /** Returns the WAIT clause of the plan's only query, or null. */
  public WaitClause waitClause() {
    return statements.size() == 1 ? statements.get(0).analyzed().waitClause() : null;
  }

  /** Returns the row lock that the plan takes in a transaction, or null if it locks no rows. */
  public RowLock rowLock() {
    return statements.size() == 1 ? statements.get(0).analyzed().lock() : null;
  }

  /** Returns the row locks that the routines of the plan take in a transaction, by their SQL. */
  public Map<String, RowLock> routineLocks() {
    if (!hasProgram()) {
      return Map.of();
    }
    Map<String, RowLock> locks = new HashMap<>(0);
    for (Statement statement : statements) {
      if (statement.analyzed().program() != null) {
        locks.putAll(statement.analyzed().program().routineLocks());
      }
    }
    return locks;
  }

  /** Whether the plan locks rows, but writes none. */
  public boolean onlyLocksRows() {
    for (Statement statement : statements) {
      if (statement.analyzed().lock() != null || statement.analyzed().sharedRows() != null) {
        return !writes;
      }
    }
    return false;
  }

  /** Whether the plan is one statement with SKIP LOCKED or NOWAIT, if only in a routine. */
  public boolean avoidsRowWaits() {
    return statements.size() == 1
        && Stream.concat(Stream.ofNullable(rowLock()), routineLocks().values().stream())
            .anyMatch(lock -> lock.whenTaken() != RowLock.WhenTaken.WAIT);
  }

  /** Returns which system tables (schema {@code lockstep}) the plan reads, or null if none. */
  public SystemRead systemRead() {
    return statements.size() == 1 ? statements.get(0).analyzed().systemRead() : null;
  }

  static boolean isVacuum(AnalyzedStatement statement) {
    return statement.kind() == StatementKind.MAINTENANCE && verb(statement).equals("VACUUM");
  }

  /**
   * Returns the statement's first word in upper case. The analyzer has removed leading comments.
   */
  static String verb(AnalyzedStatement statement) {
    String sql = statement.sql();
    int end = 0;
    while (end < sql.length() && Character.isLetter(sql.charAt(end))) {
      end++;
    }
    return sql.substring(0, end).toUpperCase(Locale.ROOT);
  }

  /** Whether a statement calls a routine that the leader runs as the steps of a transaction. */
  public boolean needsSteps() {
    for (Statement statement : statements) {
      if (statement.analyzed().needsSteps()) {
        return true;
      }
    }
    return false;
  }

  /** Whether a statement has a program with an instruction of a kind. */
  public boolean has(Class<? extends Op> kind) {
    for (Statement statement : statements) {
      ProgramFacts program = statement.analyzed().program();
      if (program != null && program.code().has(kind)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether an autocommit request must run as a transaction, for its steps or deferred triggers.
   */
  public boolean needsTransaction() {
    return needsSteps() || has(Op.OnDeferred.class);
  }
}
