package dev.lockstep.sql.statement;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.program.DateUse;
import dev.lockstep.sql.program.StatementCost;
import dev.lockstep.sql.system.SystemRead;
import dev.lockstep.sql.text.StatementKind;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The immutable analysis of one statement, valid for the schema that it was analysed against.
 *
 * @param sql the text of this statement only
 * @param kind the statement's category
 * @param writes whether it changes the replicated state and so must go through the log; false for
 *     transaction and savepoint control
 * @param returnsRows whether it has result columns, including from RETURNING
 * @param parameterCount the highest parameter number
 * @param usesLastInsertRowid whether it or a trigger calls {@code last_insert_rowid()}
 * @param usesChanges whether it or a trigger calls {@code changes()} or {@code total_changes()}
 * @param dates how it may depend on the client's time zone
 * @param nodeValues the node-local values that it reads; none if it {@code writes}
 * @param columns the result columns; empty if it returns no rows, and for PRAGMAs
 * @param returnsGeneratedKeys whether the rows are keys requested by {@link #withGeneratedKeys}
 * @param insertTarget the table of an INSERT or REPLACE without RETURNING, or null
 * @param systemRead its use of the {@code lockstep} schema, or null
 * @param explanation the result of EXPLAIN LOCKSTEP, or null
 * @param access the change to users or privileges, or null
 * @param lock the row lock requested by FOR UPDATE, or null
 * @param cost the estimated cost
 * @param mode the conversions and warnings added by the SQL mode
 * @param waitClause the query's WAIT clause, which is not part of {@code sql}; or null
 * @param plain whether it uses only what {@link dev.lockstep.sql.rules.PlainRules} lists
 */
public record AnalyzedStatement(
    String sql,
    StatementKind kind,
    boolean writes,
    boolean returnsRows,
    int parameterCount,
    boolean usesLastInsertRowid,
    boolean usesChanges,
    DateUse dates,
    NodeValues nodeValues,
    List<ColumnInfo> columns,
    boolean returnsGeneratedKeys,
    InsertTarget insertTarget,
    SystemRead systemRead,
    Explanation explanation,
    AccessChange access,
    RowLock lock,
    StatementCost cost,
    ModeEffects mode,
    WaitClause waitClause,
    boolean plain) {
  public AnalyzedStatement {
    if (writes && nodeValues != NodeValues.NONE) {
      throw new IllegalArgumentException("would be replicated with a node's own answer: " + sql);
    }
    columns = List.copyOf(columns);
    cost = cost == null ? StatementCost.UNKNOWN : cost;
  }

  /**
   * Creates the analysis of an ordinary statement: one that reads no system tables, is not EXPLAIN
   * LOCKSTEP, changes no users or privileges, and has no FOR UPDATE clause.
   */
  public AnalyzedStatement(
      String sql,
      StatementKind kind,
      boolean writes,
      boolean returnsRows,
      int parameterCount,
      boolean usesLastInsertRowid,
      boolean usesChanges,
      DateUse dates,
      NodeValues nodeValues,
      List<ColumnInfo> columns,
      boolean returnsGeneratedKeys,
      InsertTarget insertTarget) {
    this(
        sql,
        kind,
        writes,
        returnsRows,
        parameterCount,
        usesLastInsertRowid,
        usesChanges,
        dates,
        nodeValues,
        columns,
        returnsGeneratedKeys,
        insertTarget,
        null,
        null,
        null,
        null,
        null,
        ModeEffects.NONE,
        null,
        true);
  }

  /**
   * Returns a copy with the information that the database's SQL mode adds.
   *
   * @param effects the mode's conversions and warnings
   * @param typedColumns the result columns, including the types inferred for expressions
   */
  public AnalyzedStatement withMode(ModeEffects effects, List<ColumnInfo> typedColumns) {
    return copy(sql, effects, typedColumns, plain);
  }

  /** Returns a copy with SQL of the same meaning. */
  public AnalyzedStatement withSql(String equivalent) {
    return equivalent.equals(sql) ? this : copy(equivalent, mode, columns, plain);
  }

  public AnalyzedStatement withPlain(boolean isPlain) {
    return isPlain == plain ? this : copy(sql, mode, columns, isPlain);
  }

  private AnalyzedStatement copy(
      String text, ModeEffects effects, List<ColumnInfo> typedColumns, boolean isPlain) {
    return new AnalyzedStatement(
        text,
        kind,
        writes,
        returnsRows,
        parameterCount,
        usesLastInsertRowid,
        usesChanges,
        dates,
        nodeValues,
        typedColumns,
        returnsGeneratedKeys,
        insertTarget,
        systemRead,
        explanation,
        access,
        lock,
        cost,
        effects,
        waitClause,
        isPlain);
  }

  /** Returns a copy with the given cost. */
  public AnalyzedStatement withCost(StatementCost newCost) {
    return new AnalyzedStatement(
        sql,
        kind,
        writes,
        returnsRows,
        parameterCount,
        usesLastInsertRowid,
        usesChanges,
        dates,
        nodeValues,
        columns,
        returnsGeneratedKeys,
        insertTarget,
        systemRead,
        explanation,
        access,
        lock,
        newCost,
        mode,
        waitClause,
        plain);
  }

  /** Returns a copy with the given row lock. */
  public AnalyzedStatement withLock(RowLock rows) {
    return new AnalyzedStatement(
        sql,
        kind,
        writes,
        returnsRows,
        parameterCount,
        usesLastInsertRowid,
        usesChanges,
        dates,
        nodeValues,
        columns,
        returnsGeneratedKeys,
        insertTarget,
        systemRead,
        explanation,
        access,
        rows,
        cost,
        mode,
        waitClause,
        plain);
  }

  /** Returns a copy with the given WAIT clause. */
  public AnalyzedStatement withWaitClause(WaitClause clause) {
    return new AnalyzedStatement(
        sql,
        kind,
        writes,
        returnsRows,
        parameterCount,
        usesLastInsertRowid,
        usesChanges,
        dates,
        nodeValues,
        columns,
        returnsGeneratedKeys,
        insertTarget,
        systemRead,
        explanation,
        access,
        lock,
        cost,
        mode,
        clause,
        plain);
  }

  /** Returns the number of values that the client binds, including those of a WAIT clause. */
  public int clientParameterCount() {
    return waitClause == null ? parameterCount : waitClause.parameterCount();
  }

  /** Returns a copy marked as reading system tables. */
  public AnalyzedStatement withSystemRead(SystemRead read) {
    return new AnalyzedStatement(
        sql,
        kind,
        writes,
        returnsRows,
        parameterCount,
        usesLastInsertRowid,
        usesChanges,
        dates,
        read.content().isEmpty() ? NodeValues.ALONE : NodeValues.WITH_ROWS,
        columns,
        returnsGeneratedKeys,
        insertTarget,
        read,
        null,
        null,
        null,
        cost,
        mode,
        waitClause,
        plain);
  }

  /**
   * Creates the analysis of an EXPLAIN LOCKSTEP statement, which is executed as a query without
   * parameters.
   *
   * @param sql the query, which returns the explanation as rows of item and value
   */
  public static AnalyzedStatement explaining(String sql, Explanation explanation) {
    return new AnalyzedStatement(
        sql,
        StatementKind.EXPLAIN,
        false,
        true,
        0,
        false,
        false,
        DateUse.NONE,
        NodeValues.ALONE,
        List.of(new ColumnInfo("item", "", "TEXT"), new ColumnInfo("value", "", "TEXT")),
        false,
        null,
        null,
        explanation,
        null,
        null,
        null,
        ModeEffects.NONE,
        null,
        true);
  }

  /**
   * Creates the analysis of a DDL statement that Lockstep generated, such as one step of a
   * translated ALTER TABLE. Does not compile the SQL.
   */
  public static AnalyzedStatement ofDefinition(String sql) {
    return new AnalyzedStatement(
        sql,
        StatementKind.DDL,
        true,
        false,
        0,
        false,
        false,
        DateUse.POSSIBLE,
        NodeValues.NONE,
        List.of(),
        false,
        null);
  }

  /**
   * Creates the analysis of a statement such as CREATE USER or GRANT.
   *
   * @param sql the generated SQL that writes the change to an internal table
   */
  public static AnalyzedStatement changingAccess(String sql, AccessChange change) {
    return new AnalyzedStatement(
        sql,
        StatementKind.ACCESS,
        true,
        false,
        0,
        false,
        false,
        DateUse.NONE,
        NodeValues.NONE,
        List.of(),
        false,
        null,
        null,
        null,
        change,
        null,
        null,
        ModeEffects.NONE,
        null,
        true);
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
    return new AnalyzedStatement(
            sql + " RETURNING " + names(keys),
            kind,
            writes,
            true,
            parameterCount,
            usesLastInsertRowid,
            usesChanges,
            dates,
            nodeValues,
            keys,
            true,
            null)
        .withCost(cost)
        .withPlain(plain)
        .withMode(mode, keys);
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
}
