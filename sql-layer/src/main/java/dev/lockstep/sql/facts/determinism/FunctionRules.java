package dev.lockstep.sql.facts.determinism;

import dev.lockstep.sql.facts.bytecode.Program;
import dev.lockstep.sql.facts.bytecode.VirtualTables;
import dev.lockstep.sql.pipeline.statement.NodeValues;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.RefusedFunction;
import java.sql.SQLException;

/**
 * Refuses functions and node-local columns that could make replicas diverge or crash a node. All
 * other functions of SQLite and sqlite-jdbc depend only on their arguments.
 */
public final class FunctionRules {
  private static final int SCHEMA_ROOT_PAGE = 1;

  private FunctionRules() {}

  /**
   * Checks a statement for refused functions, and returns which kind of node-local values it reads.
   * Node-local values, such as search ranks, may differ between nodes with the same data.
   *
   * @param stores whether the statement may store what it reads, as DML and CREATE TABLE … AS do
   * @param hasTempTriggers whether the writer may have the TEMP triggers of feeds or builds
   * @throws StatementException if it calls a refused function or could store a node-local value
   */
  public static NodeValues check(
      Program program, VirtualTables tables, boolean stores, boolean hasTempTriggers)
      throws StatementException, SQLException {
    boolean callsNodeFunction = false;
    boolean readsRank = tables.readsRank(program);
    for (RefusedFunction function : RefusedFunction.values()) {
      if (program.calls(function.sqlName())) {
        if (function.scope().everywhere() || stores) {
          throw function.refusal();
        }
        readsRank |= function == RefusedFunction.BM25;
        callsNodeFunction |= function != RefusedFunction.BM25;
      }
    }
    if (stores && readsRank) {
      throw Refusal.unsupported(
          "the rank of a full-text search may differ in its last digit from node to node;"
              + " read it first, then write the value");
    }
    if (tables.writesByReading(program)) {
      throw TextRules.optimize();
    }
    String table = tables.ofTheNode(program);
    if (table == null && program.readsRootPages()) {
      table = "sqlite_schema.rootpage";
    }
    if (table == null && tables.exposesLocale(program)) {
      table = "outside a full-text table, fts5_locale()";
    }
    if (table == null && hasTempTriggers && program.readsTempSchema()) {
      table = "sqlite_temp_schema";
    }
    if (table != null && stores) {
      throw Refusal.unsupported(
          table
              + " differs between nodes, so a write cannot use it; read it first, then write the"
              + " value");
    }
    if (!callsNodeFunction && !readsRank && table == null) {
      return NodeValues.NONE;
    }
    if (readsUserTables(program, tables)) {
      return callsNodeFunction || table != null ? NodeValues.WITH_ROWS : NodeValues.RANK;
    }
    return table == null && program.roots().isEmpty() ? NodeValues.FUNCTION : NodeValues.ALONE;
  }

  private static boolean readsUserTables(Program program, VirtualTables tables)
      throws SQLException {
    return program.roots().stream().anyMatch(root -> root != SCHEMA_ROOT_PAGE)
        || !tables.named(program.virtualTables()).isEmpty();
  }
}
