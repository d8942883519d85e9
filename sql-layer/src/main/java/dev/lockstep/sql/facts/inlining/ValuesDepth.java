package dev.lockstep.sql.facts.inlining;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Connector;
import dev.lockstep.sql.syntax.QueryTree.Select;
import dev.lockstep.sql.syntax.SqliteText;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Refuses VALUES clauses that would overflow the native stack, which ends the process.
 *
 * <p>SQLite turns the rows into the terms of a UNION ALL, without its usual limit. It merges
 * consecutive constant rows into one term (see {@code sqlite3MultiValues}). If it has merged any
 * rows, or if a UNION ALL follows, it recurses once for each term. Otherwise it uses a loop.
 */
final class ValuesDepth extends TreeWalker<RuntimeException> {
  /** A term takes 1,400 bytes, so this many fit into the 16 MiB of a node's threads. */
  static final int TERMS_MAX = 10_000;

  /** The flag 2048 is SQLITE_DETERMINISTIC. */
  private static final String DETERMINISTIC_FUNCTIONS =
      "SELECT name FROM temp.pragma_function_list WHERE type = 's'"
          + " GROUP BY name HAVING min(flags & 2048)";

  private final String sql;
  private final Set<String> deterministicFunctions = new HashSet<>();
  private final List<QueryTerm> clauses = new ArrayList<>();

  /** SQLite merges no rows in stored SQL, or after the start of a common table expression. */
  private int endOfMerging;

  private ValuesDepth(SqliteText text, Connection connection) throws SQLException {
    sql = text.shape().sql();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(DETERMINISTIC_FUNCTIONS)) {
      while (rows.next()) {
        deterministicFunctions.add(SqlNames.lower(rows.getString(1)));
      }
    }
    boolean isStored =
        text.tree() instanceof Definition.CreateView
            || text.tree() instanceof Definition.CreateTrigger;
    endOfMerging = isStored ? 0 : sql.length();
    statement(text.tree());
  }

  /**
   * Checks the exact text that SQLite is about to compile: a rewrite can change which rows merge.
   */
  static void check(SqliteText text, Connection connection)
      throws StatementException, SQLException {
    if (isWorthParsing(text.shape()) && new ValuesDepth(text, connection).depth() > TERMS_MAX) {
      throw Refusal.of(
          SqlState.STATEMENT_TOO_COMPLEX,
          "VALUES has too many rows: it mixes constant and computed rows, or precedes UNION ALL;"
              + " send at most "
              + TERMS_MAX
              + " rows in each statement");
    }
  }

  /** Spares a bulk INSERT the memory for a tree, if it has few rows or only literals. */
  private static boolean isWorthParsing(StatementShape shape) {
    int count = shape.tokens().size();
    return count > TERMS_MAX
        && IntStream.range(0, count).filter(i -> shape.isSymbol(i, '(')).count() > TERMS_MAX
        && IntStream.range(0, count)
            .dropWhile(i -> !shape.word(i).equals("VALUES"))
            .skip(1)
            .anyMatch(i -> shape.tokens().get(i).isName() && !shape.word(i).equals("NULL"));
  }

  @Override
  public void query(QueryTree query) {
    endMergingAt(query.with());
    QueryTerm.allOf(query).stream().filter(QueryTerm::isValues).forEach(clauses::add);
    super.query(query);
  }

  @Override
  protected void target(StatementTree.Target target) {
    endMergingAt(target.with());
    super.target(target);
  }

  private void endMergingAt(List<QueryTree.CommonTable> with) {
    if (!with.isEmpty()) {
      endOfMerging = Math.min(endOfMerging, with.get(0).query().span().start());
    }
  }

  /** Adds up all VALUES clauses, because a row of one clause may read another. */
  private int depth() {
    return clauses.stream().mapToInt(this::depthOf).sum();
  }

  private int depthOf(QueryTerm clause) {
    int terms = 0;
    boolean hasMerged = false;
    boolean termTakesRows = false;
    for (Select row : clause.rows()) {
      boolean canMerge = row.span().start() < endOfMerging && !Inlining.has(row, this::varies);
      if (canMerge && termTakesRows) {
        hasMerged = true;
      } else {
        terms++;
        termTakesRows = canMerge && !hasAffinity(row);
      }
    }
    return hasMerged || clause.next() == Connector.UNION_ALL ? terms : 0;
  }

  /** Whether SQLite takes a node for no constant, whatever its operands are. */
  private boolean varies(Expression node) {
    return switch (node.form()) {
      case COLUMN -> !Set.of("TRUE", "FALSE").contains(SqlNames.upper(node.span().in(sql)));
      case CALL -> node.isAggregateCall() || !deterministicFunctions.contains(node.name());
      case PREDICATE -> node.name().endsWith("REGEXP") || node.name().endsWith("MATCH");
      case NOW, SUBQUERY, EXISTS -> true;
      default -> isRowInList(node);
    };
  }

  /** Whether this is {@code (a, b) IN (…)}. SQLite turns its list into a VALUES clause. */
  static boolean isRowInList(Expression node) {
    return node.form() == Form.COMPARISON
        && node.name().endsWith("IN")
        && node.operands().size() > 1
        && node.operand(0).ungrouped().form() == Form.ROW;
  }

  private static boolean hasAffinity(Select row) {
    return row.outputs().stream().anyMatch(value -> value.expression().bare().form() == Form.CAST);
  }
}
