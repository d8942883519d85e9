package dev.lockstep.importer.meaning;

import dev.lockstep.importer.core.FirstColumn;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Lets a statement read the clock in UTC, as SQLite does. Otherwise a default or trigger would add
 * local times to a column whose imported rows are in UTC. A TIMESTAMPTZ needs the instant itself,
 * so its default stays, and so does a statement that uses a table with such a column.
 */
final class UtcClocks extends TreeWalker<RuntimeException> {
  private static final Pattern CLOCK =
      Pattern.compile("(?i)\\b(?:CURRENT_|now\\b|datetime\\s*\\()");
  private static final String NOW = "CURRENT_TIMESTAMP AT TIME ZONE 'UTC'";
  private static final String SECOND = "date_trunc('second', " + NOW + ")";

  private final EditedText text;
  private final Set<String> tables = new HashSet<>();

  private UtcClocks(String sql) {
    this.text = new EditedText(sql);
  }

  static String in(String sql, Connection database) throws SQLException {
    StatementTree tree = CLOCK.matcher(sql).find() ? SqliteMeaning.parse(sql) : null;
    if (tree == null) {
      return sql;
    }
    UtcClocks clocks = new UtcClocks(sql);
    clocks.statement(tree);
    String edited = clocks.text.current();
    for (String table : edited.equals(sql) ? Set.<String>of() : clocks.tables) {
      List<String> types =
          FirstColumn.of(database, "SELECT type FROM pragma_table_xinfo(?)", table);
      if (types.stream().anyMatch(UtcKeys::isInstant)) {
        return sql;
      }
    }
    return edited;
  }

  @Override
  protected void column(Definition.Column column) {
    if (!UtcKeys.isInstant(column.type().text())) {
      super.column(column);
    }
  }

  @Override
  protected void target(StatementTree.Target target) {
    super.target(target);
    tables.add(target.table());
  }

  @Override
  protected void join(QueryTree.Join join) {
    super.join(join);
    if (join.source() instanceof QueryTree.Named named) {
      tables.add(named.name());
    }
  }

  @Override
  public void expression(Expression node) {
    String inUtc = inUtc(node);
    if (inUtc != null) {
      text.replace(node.span(), "(" + inUtc + ")");
    } else if (!hasChosenZone(node)) {
      super.expression(node);
    }
  }

  /** Returns null unless the expression reads the clock in the session's zone. */
  private String inUtc(Expression node) {
    if (node.form() == Form.NOW) {
      return switch (node.name()) {
        case "CURRENT_DATE" -> "CAST(" + NOW + " AS DATE)";
        case "CURRENT_TIME" -> "CAST(" + SECOND + " AS TIME)";
        default -> SECOND;
      };
    } else if (node.isCallOf("now")) {
      return NOW;
    } else if (!node.isCallOf("datetime")) {
      return null;
    }
    List<Expression> arguments = node.operands();
    if (!arguments.isEmpty() && !isString(arguments.getFirst(), "now")) {
      return null;
    }
    return arguments.size() <= 1 ? SECOND : text.original(node.span()) + " AT TIME ZONE 'UTC'";
  }

  private static boolean isString(Expression node, String value) {
    return node.form() == Form.STRING && SqlNames.same(node.name(), value);
  }

  /** Whether this is AT TIME ZONE, or what a node has stored in a backup for its own clock. */
  private static boolean hasChosenZone(Expression node) {
    return UtcKeys.namesZone(node)
        || (node.form() == Form.CALL && node.name().matches("replace|lockstep_.*"));
  }
}
