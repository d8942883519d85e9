package dev.lockstep.sql.statement;

import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.program.DateUse;
import dev.lockstep.sql.program.StatementCost;
import dev.lockstep.sql.rules.NodeValues;
import dev.lockstep.sql.system.SystemRead;
import dev.lockstep.sql.text.StatementKind;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One statement and what SQLite says it does. Immutable; a fact about the schema it was analysed
 * with.
 *
 * @param sql the statement's text, alone
 * @param kind what it is
 * @param writes whether it changes the replicated state and so must go through the log; false for
 *     transaction and savepoint control
 * @param returnsRows whether it has result columns, RETURNING included
 * @param parameterCount the greatest parameter number
 * @param usesLastInsertRowid whether it calls {@code last_insert_rowid()}, also in a trigger
 * @param usesChanges whether it calls {@code changes()} or {@code total_changes()}, also in a
 *     trigger
 * @param dates whether it may depend on the time zone of its client
 * @param nodeValues the node-local values that it reads; none if it {@code writes}
 * @param columns its result columns; empty if it returns no rows, and for PRAGMAs
 * @param returnsGeneratedKeys whether the rows are keys asked for by {@link #withGeneratedKeys}
 * @param insertTarget for an INSERT or REPLACE without RETURNING its table, else null
 * @param systemRead what it reads in the schema {@code lockstep}; null for other statements
 * @param explanation what it tells, if it is EXPLAIN LOCKSTEP; else null
 * @param access what it changes of users and rights; null for other statements
 * @param lock the rows that it locks, if it is a query with FOR UPDATE; else null
 * @param cost what it may take
 * @param mode what the SQL mode adds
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
    ModeEffects mode) {
  public AnalyzedStatement {
    if (writes && nodeValues != NodeValues.NONE) {
      throw new IllegalArgumentException("would be replicated with a node's own answer: " + sql);
    }
    columns = List.copyOf(columns);
    cost = cost == null ? StatementCost.UNKNOWN : cost;
  }

  /** A statement that is about the database. */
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
        ModeEffects.NONE);
  }

  /** A copy with what the SQL mode adds, which includes the types of computed columns. */
  public AnalyzedStatement withMode(ModeEffects effects, List<ColumnInfo> typedColumns) {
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
        typedColumns,
        returnsGeneratedKeys,
        insertTarget,
        systemRead,
        explanation,
        access,
        lock,
        cost,
        effects);
  }

  /** The same with this cost. */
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
        mode);
  }

  /** The same as a query that locks its rows. */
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
        mode);
  }

  /** The same as a query that reads system tables. */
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
        mode);
  }

  /**
   * The rows of an explanation: a query without parameters.
   *
   * @param sql gives the rows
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
        ModeEffects.NONE);
  }

  /** One of the statements that SQLite needs for a definition that it has no word for. */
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

  /** A statement about users and rights, by the SQL that stores it. */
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
        ModeEffects.NONE);
  }

  /** Whether its answer may differ between nodes with the same content. */
  public boolean ofTheNode() {
    return nodeValues != NodeValues.NONE;
  }

  /** Whether it takes or releases named locks: the only queries that write. */
  public boolean usesNamedLocks() {
    return kind == StatementKind.QUERY && writes;
  }

  /**
   * The statement that also returns the keys of the rows it inserts. Itself if it is not an INSERT,
   * has a RETURNING clause of its own, or inserts into a view or virtual table and no columns were
   * named.
   *
   * @param names the columns wanted, letter case ignored; empty for the key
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
        .withMode(mode, keys);
  }

  /**
   * In backticks: SQLite takes an unknown name in double quotes for a string. With a label, because
   * SQLite would call the rowid "rowid" whatever name was used for it.
   */
  private static String names(List<ColumnInfo> columns) {
    return columns.stream()
        .map(column -> "`" + column.label().replace("`", "``") + "`")
        .map(name -> name + " AS " + name)
        .collect(Collectors.joining(", "));
  }
}
