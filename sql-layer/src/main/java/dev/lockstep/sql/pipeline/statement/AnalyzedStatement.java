package dev.lockstep.sql.pipeline.statement;

import dev.lockstep.sql.facts.bytecode.DateUse;
import dev.lockstep.sql.facts.bytecode.StatementCost;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.system.SystemRead;
import dev.lockstep.sql.syntax.text.StatementKind;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The immutable analysis of one statement, valid for the schema that it was analysed against.
 *
 * @param sql the text of this statement only
 * @param kind the statement's category
 * @param writes whether it changes the replicated state and so must go through the log; false for
 *     transaction and savepoint control
 * @param parameterCount the highest parameter number
 * @param usesLastInsertRowid whether it or a trigger calls {@code last_insert_rowid()}
 * @param usesChanges whether it or a trigger calls {@code changes()} or {@code total_changes()}
 * @param usesSettings whether it, a view, a default or a trigger reads a setting or the user's name
 * @param dates how it may depend on the client's time zone
 * @param nodeValues the node-local values that it reads; none if it {@code writes}
 * @param columns the result columns; empty if it returns no rows, and for PRAGMAs
 * @param returnsGeneratedKeys whether the rows are keys requested by {@link #withGeneratedKeys}
 * @param insertTarget the table of an INSERT or REPLACE without RETURNING, or null
 * @param systemRead its use of the {@code lockstep} schema, or null
 * @param explanation the result of EXPLAIN LOCKSTEP, or null
 * @param planRequest what an EXPLAIN needs to show a readable plan, or null
 * @param access the change to users or privileges, or null
 * @param lock the row lock requested by FOR UPDATE, or null
 * @param sharesLock whether it has FOR SHARE or is a LOCK TABLE
 * @param sharedRows the rows that FOR SHARE locks at READ COMMITTED. If it is null although the
 *     statement {@code sharesLock}, the commit must certify the transaction's queries
 * @param emptiesTable whether it has a TRUNCATE or a REFRESH, which must leave no row of others
 * @param cost the estimated cost
 * @param mode the conversions and warnings added by the SQL mode
 * @param waitClause the query's WAIT clause, which is not part of {@code sql}; or null
 * @param callerView what the client needs rights for, if routines are folded in; or null
 * @param plain whether it uses only what {@link dev.lockstep.sql.facts.determinism.PlainRules}
 *     lists
 * @param variants the translations for special bound values, with the fewest assumptions first. A
 *     changed copy has none, unless it is made by {@link #map}
 * @param program the program whose text {@code sql} is, or null for SQL
 */
public record AnalyzedStatement(
    String sql,
    StatementKind kind,
    boolean writes,
    int parameterCount,
    boolean usesLastInsertRowid,
    boolean usesChanges,
    boolean usesSettings,
    DateUse dates,
    NodeValues nodeValues,
    List<ColumnInfo> columns,
    boolean returnsGeneratedKeys,
    InsertTarget insertTarget,
    SystemRead systemRead,
    Explanation explanation,
    PlanRequest planRequest,
    AccessChange access,
    RowLock lock,
    boolean sharesLock,
    RowLock sharedRows,
    boolean emptiesTable,
    StatementCost cost,
    ModeEffects mode,
    WaitClause waitClause,
    CallerView callerView,
    boolean plain,
    List<Variant> variants,
    ProgramFacts program) {
  public AnalyzedStatement {
    if (writes && nodeValues != NodeValues.NONE) {
      throw new IllegalArgumentException("would be replicated with a node's own answer: " + sql);
    }
    columns = List.copyOf(columns);
  }

  /** Returns the write that this program runs before its triggers, or else this statement. */
  public AnalyzedStatement withoutTriggers() {
    return program == null ? this : Objects.requireNonNullElse(program.answer(), this);
  }

  /** Whether the statement has result columns, including from RETURNING. */
  public boolean returnsRows() {
    return !columns.isEmpty();
  }

  /**
   * Returns a copy with the information that the database's SQL mode adds.
   *
   * @param effects the mode's conversions and warnings
   * @param typedColumns the result columns, including the types inferred for expressions
   */
  public AnalyzedStatement withMode(ModeEffects effects, List<ColumnInfo> typedColumns) {
    return copy().mode(effects).columns(typedColumns).build();
  }

  /** Returns a copy with SQL of the same meaning. */
  public AnalyzedStatement withSql(String equivalent) {
    return equivalent.equals(sql) ? this : copy().sql(equivalent).build();
  }

  public AnalyzedStatement withPlain(boolean isPlain) {
    return isPlain == plain ? this : copy().plain(isPlain).build();
  }

  public AnalyzedStatement withCallerView(CallerView view) {
    return copy().callerView(view).build();
  }

  public AnalyzedStatement withCost(StatementCost estimate) {
    return copy().cost(estimate).build();
  }

  public AnalyzedStatement withVariants(List<Variant> special) {
    return special.isEmpty() ? this : copy().variants(List.copyOf(special)).build();
  }

  /** Makes a changed copy of a statement. */
  public interface Change {
    AnalyzedStatement apply(AnalyzedStatement statement) throws StatementException, SQLException;
  }

  /** Changes this statement and each of its variants. */
  public AnalyzedStatement map(Change change) throws StatementException, SQLException {
    List<Variant> changed = new ArrayList<>();
    for (Variant variant : variants) {
      changed.add(new Variant(variant.assumptions(), change.apply(variant.statement())));
    }
    return change.apply(this).withVariants(changed);
  }

  /**
   * Returns the translation with the most assumptions that hold for all rows of converted values.
   *
   * @param isStep whether the statement is a step of a transaction, which may be run again
   */
  public AnalyzedStatement chosenFor(List<Object[]> rows, boolean isStep) {
    Variant best = null;
    for (Variant variant : variants) {
      if ((best == null || variant.assumptions().size() > best.assumptions().size())
          && variant.holdsFor(rows, !isStep && !writes())) {
        best = variant;
      }
    }
    return best == null ? this : best.statement();
  }

  private StatementBuilder copy() {
    return new StatementBuilder(this);
  }

  /** Returns a copy with the given row lock. */
  public AnalyzedStatement withLock(RowLock rows) {
    return copy().lock(rows).build();
  }

  /** Returns a copy that {@link #emptiesTable}. */
  public AnalyzedStatement asEmptying() {
    return copy().emptiesTable(true).build();
  }

  /** Returns a copy that {@link #sharesLock}, with these {@link #sharedRows}. */
  public AnalyzedStatement withSharedLock(RowLock rows) {
    return copy().sharesLock(true).sharedRows(rows).build();
  }

  /** Returns a copy with the given WAIT clause. */
  public AnalyzedStatement withWaitClause(WaitClause clause) {
    return copy().waitClause(clause).build();
  }

  /** Returns the number of values that the client binds, including those of a WAIT clause. */
  public int clientParameterCount() {
    return waitClause == null ? parameterCount : waitClause.parameterCount();
  }

  /** Returns a copy marked as reading system tables. */
  public AnalyzedStatement withSystemRead(SystemRead read) {
    return copy()
        .systemRead(read)
        .nodeValues(read.content().isEmpty() ? NodeValues.ALONE : NodeValues.WITH_ROWS)
        .lock(null)
        .build();
  }

  /**
   * Creates the analysis of an EXPLAIN LOCKSTEP statement, which is executed as a query without
   * parameters.
   *
   * @param sql the query, which returns the explanation as rows of item and value
   */
  public static AnalyzedStatement explaining(String sql, Explanation explanation) {
    return new StatementBuilder(sql, StatementKind.EXPLAIN)
        .nodeValues(NodeValues.ALONE)
        .columns(List.of(new ColumnInfo("item", "", "TEXT"), new ColumnInfo("value", "", "TEXT")))
        .explanation(explanation)
        .build();
  }

  /** Returns a copy of an EXPLAIN QUERY PLAN that answers with the lines of a readable plan. */
  public AnalyzedStatement withPlanRequest(PlanRequest request) {
    return copy()
        .planRequest(request)
        .columns(List.of(new ColumnInfo(PlanRequest.LABEL, "", "TEXT")))
        .build();
  }

  /**
   * Creates the analysis of a DDL statement that Lockstep generated, such as one step of a
   * translated ALTER TABLE. Does not compile the SQL.
   */
  public static AnalyzedStatement ofDefinition(String sql) {
    return ofDefinition(sql, false);
  }

  /** Like {@link #ofDefinition(String)}, for a step that may read settings through a view. */
  public static AnalyzedStatement ofDefinition(String sql, boolean usesSettings) {
    return new StatementBuilder(sql, StatementKind.DDL)
        .writes(true)
        .dates(DateUse.SESSION)
        .usesSettings(usesSettings)
        .build();
  }

  /**
   * Creates the analysis of a statement such as CREATE USER or GRANT.
   *
   * @param sql the generated SQL that writes the change to an internal table
   */
  public static AnalyzedStatement changingAccess(String sql, AccessChange change) {
    return new StatementBuilder(sql, StatementKind.ACCESS).writes(true).access(change).build();
  }

  /** Whether the result may differ between nodes with the same data. */
  public boolean ofTheNode() {
    return nodeValues != NodeValues.NONE;
  }

  /**
   * Whether the statement acquires or releases named locks. These are the only queries that count
   * as writes.
   */
  public boolean usesNamedLocks() {
    return kind == StatementKind.QUERY && writes;
  }

  /**
   * Returns a copy with a RETURNING clause for the keys of the inserted rows. Returns this
   * statement unchanged in any of these cases:
   *
   * <ul>
   *   <li>It is not an INSERT.
   *   <li>It already has a RETURNING clause.
   *   <li>It inserts into a view or virtual table, while {@code names} is empty.
   * </ul>
   *
   * @param names the columns to return, matched case-insensitively; empty for the table's key
   * @throws StatementException 42703 if the table has no such column
   */
  public AnalyzedStatement withGeneratedKeys(List<String> names) throws StatementException {
    if (insertTarget == null) {
      return this;
    }
    List<ColumnInfo> keys = insertTarget.select(names);
    if (keys.isEmpty()) {
      return this;
    }
    String clause = " RETURNING " + names(keys);
    ProgramFacts changed = program == null ? null : program.withReturning(clause);
    return copy()
        .sql(changed == null ? sql + clause : changed.code().text())
        .program(changed)
        .columns(keys)
        .returnsGeneratedKeys(true)
        .insertTarget(null)
        .build();
  }

  /**
   * Makes the rows of a write's own RETURNING its generated keys. Queries and calls stay as they
   * are.
   */
  public AnalyzedStatement withReturningAsKeys() {
    boolean isWrite = kind == StatementKind.DML && (program == null || program.answersWithChange());
    return isWrite && returnsRows() ? copy().returnsGeneratedKeys(true).build() : this;
  }

  /**
   * Returns the column list for a RETURNING clause. Names are quoted with backticks, because SQLite
   * treats an unknown double-quoted name as a string. Each column gets an alias, because SQLite
   * would otherwise label every name of the rowid as "rowid".
   */
  private static String names(List<ColumnInfo> columns) {
    return columns.stream()
        .map(column -> "`" + column.label().replace("`", "``") + "`")
        .map(name -> name + " AS " + name)
        .collect(Collectors.joining(", "));
  }

  /** Whether it calls a routine that the leader runs as the steps of a transaction. */
  public boolean needsSteps() {
    return program != null && program.needsSteps();
  }
}
