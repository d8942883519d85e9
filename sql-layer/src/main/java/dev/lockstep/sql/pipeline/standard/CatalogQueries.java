package dev.lockstep.sql.pipeline.standard;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.Collations;
import dev.lockstep.sql.lower.analytical.AnalyticalForms;
import dev.lockstep.sql.runtime.system.CancelFunction;
import dev.lockstep.sql.runtime.system.SystemTable;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.Precedence;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.function.FunctionTable;
import dev.lockstep.sql.type.function.SetFunctions;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the queries that read only SQLite's catalog or the system tables. Tools write those for
 * SQLite's semantics, so they stay as they are, unless SQLite could make no sense of them.
 */
final class CatalogQueries extends TreeWalker<RuntimeException> {
  /** The types whose values SQLite's CAST would cut to their leading digits. */
  private static final Set<ColumnType.Kind> TAKEN_FOR_NUMBERS =
      Set.of(
          ColumnType.Kind.DATE,
          ColumnType.Kind.TIME,
          ColumnType.Kind.TIMESTAMP,
          ColumnType.Kind.UUID);

  private static final List<String> BARE_FUNCTIONS =
      List.of(
          "localtime",
          "localtimestamp",
          "current_schema",
          "current_catalog",
          "current_user",
          "session_user",
          "current_role");

  private final String sql;
  private final Set<String> tables = new HashSet<>();
  private final List<Expression> calls = new ArrayList<>();
  private boolean readsCatalog;
  private boolean needsLowering;

  private CatalogQueries(String sql) {
    this.sql = sql;
  }

  static boolean staysAsWritten(ParsedStatement statement, Catalog catalog) throws SQLException {
    if (!(statement.tree().explained() instanceof StatementTree.Read read)) {
      return false;
    }
    CatalogQueries found = new CatalogQueries(statement.sql());
    found.query(read.query());
    if (!found.readsCatalog || found.needsLowering || AnalyticalForms.areIn(read)) {
      return false;
    }
    for (String name : found.tables) {
      CatalogTable table = catalog.table(name);
      if (table != null && !table.virtual()) {
        return false;
      }
    }
    for (Expression call : found.calls) {
      if (!isSqlites(call, catalog)) {
        return false;
      }
    }
    return true;
  }

  /** Whether the function comes with the system tables. */
  private static boolean isSystemFunction(Expression call) {
    return call.name().equals(CancelFunction.CANCEL)
        || call.name().equals(CancelFunction.TERMINATE);
  }

  private static boolean isSqlites(Expression call, Catalog catalog) throws SQLException {
    return isSystemFunction(call)
        || FunctionTable.find(call.name()) == null
        || (catalog.isBuiltIn(call.name())
            && !(call.detail() instanceof Detail.Keywords)
            && !FunctionTable.isCallOf(call, function -> function.javaName() != null));
  }

  @Override
  public void query(QueryTree query) {
    needsLowering |=
        query.limit().standardSpelling() != null
            || query.selects().get(query.selects().size() - 1).isValues();
    super.query(query);
  }

  @Override
  protected void join(QueryTree.Join join) {
    if (join.source() instanceof QueryTree.Named table) {
      String name = SqlNames.lower(table.name());
      boolean isSystem =
          table.schema() != null && SqlNames.same(SystemTable.SCHEMA, table.schema());
      needsLowering |= SetFunctions.isCall(table);
      readsCatalog |= isSystem || name.startsWith("sqlite_") || name.startsWith("pragma_");
      if (!isSystem && !name.startsWith("sqlite_")) {
        tables.add(name);
      }
    }
    super.join(join);
  }

  @Override
  public void expression(Expression node) {
    if (node.form() == Form.CALL) {
      calls.add(node);
      readsCatalog |= isSystemFunction(node);
      needsLowering |= SetFunctions.isCall(node);
    }
    needsLowering |=
        switch (node.form()) {
          case POSTFIX_CAST, OPERATOR, ARRAY, SUBSCRIPT, TYPED_LITERAL, INTERVAL, QUANTIFIED ->
              true;
          case CAST -> TAKEN_FOR_NUMBERS.contains(ColumnType.of(node.name()).kind());
          case COLLATE -> !Collations.isOfSqlite(node.name());
          case LIKE -> node.name().endsWith("ILIKE");
          case STRING -> Character.toUpperCase(sql.charAt(node.span().start())) == 'N';
          case COLUMN -> BARE_FUNCTIONS.stream().anyMatch(node::isWord);
          case CALL -> node.name().equals("current_database");
          default -> false;
        };
    for (int i = 0; i < node.operands().size(); i++) {
      needsLowering |= Precedence.needsParentheses(node, i);
    }
    super.expression(node);
  }
}
