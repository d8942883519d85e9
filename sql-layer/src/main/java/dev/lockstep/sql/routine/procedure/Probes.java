package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.facts.bytecode.Instruction;
import dev.lockstep.sql.facts.bytecode.TableNames;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.inverted.Candidates;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the query that charges fuel for the rows which a statement will visit. The leader's plan
 * only chooses the range. A probe's result depends on the rows alone, so a replica with another
 * plan uses the same fuel.
 */
public record Probes(Connection connection, Catalog catalog) {

  /** The end of a line of EXPLAIN QUERY PLAN, such as {@code (shop=? AND day>?)}. */
  private static final Pattern BOUNDS = Pattern.compile(" \\((.*\\?)\\)");

  /** Implements {@link StatementTranslator#probes}. */
  public List<String> of(AnalyzedStatement statement) throws SQLException {
    return switch (statement.cost().loops()) {
      case NONE -> List.of();
      case OVER_ROWS -> ofLoop(statement);
      case RECURSIVE -> null;
    };
  }

  private List<String> ofLoop(AnalyzedStatement statement) throws SQLException {
    String sql = statement.sql();
    TableLoop loop = TableLoop.of(Instruction.explain(connection, sql));
    if (loop == null || loop.root() == TableLoop.NO_TABLE) {
      return loop == null ? null : List.of();
    }
    List<String> names = TableNames.of(connection, Set.of(loop.root()), List.of());
    CatalogTable table = names.isEmpty() ? null : catalog.table(names.get(0));
    StatementTree tree = SqlParser.tryParse(sql);
    TableSearch search = table == null || tree == null ? null : TableSearch.of(tree, table.name());
    List<String> plan = plan(sql);
    List<String> bounds = search == null ? null : bounds(plan, search.alias());
    if (bounds == null) {
      return null;
    }
    List<String> range =
        search.conditions().stream()
            .filter(condition -> isAmong(search.boundedColumn(condition), table, bounds))
            .map(condition -> condition.span().in(sql))
            .toList();
    String rows =
        "SELECT 1 FROM %s AS %s%s"
            .formatted(
                Words.name(table.name()),
                Words.name(search.alias()),
                range.isEmpty() ? "" : " WHERE " + String.join(" AND ", range));
    // With further conditions, the probe could visit many rows and count none.
    if (range.size() > bounds.size() || !bounds.equals(bounds(plan(rows), search.alias()))) {
      return null;
    }
    boolean sorts = plan.stream().anyMatch(line -> line.startsWith("USE TEMP B-TREE"));
    if (range.size() == search.conditions().size()
        && (loop.endsAtFirstMatch() || (search.needsFewRows() && !sorts))) {
      return List.of();
    } else if (bounds.isEmpty() && !sorts && (search.stopsEarly() || loop.endsAtFirstMatch())) {
      // Counting the whole table could take far longer than the statement.
      return null;
    }
    return List.of(
        "SELECT count(*) FROM (%s LIMIT ?%s)".formatted(rows, statement.parameterCount() + 1));
  }

  private static boolean isAmong(String name, CatalogTable table, List<String> bounds) {
    CatalogTable.Column column = name == null ? null : table.column(name);
    return column != null
        && bounds.stream()
            .map(bound -> bound.replaceFirst("[<>=]\\?$", ""))
            .anyMatch(
                bound -> bound.equals(column.name()) || (column.rowid() && bound.equals("rowid")));
  }

  /** Returns the bounds of the only search of a table, or null if there is not exactly one. */
  private static List<String> bounds(List<String> plan, String alias) {
    List<String> lines =
        plan.stream()
            .filter(line -> line.matches("(?i)(SEARCH|SCAN) " + Pattern.quote(alias) + "( .*)?"))
            .toList();
    if (lines.size() != 1) {
      return null;
    }
    Matcher bounds = BOUNDS.matcher(lines.get(0));
    return bounds.find()
        ? Stream.of(bounds.group(1).split(" AND ", -1)).sorted().toList()
        : List.of();
  }

  private List<String> plan(String sql) throws SQLException {
    List<String> lines = new ArrayList<>();
    try (PreparedStatement explain =
            connection.prepareStatement("EXPLAIN QUERY PLAN " + Candidates.without(sql));
        ResultSet row = explain.executeQuery()) {
      while (row.next()) {
        lines.add(row.getString("detail"));
      }
    }
    return lines;
  }
}
