package dev.lockstep.sql.ddl.mode;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.HashSet;
import java.util.Set;

/**
 * The names that a stored view, trigger or index uses. They are not resolved, so the tables need
 * not exist, and a column counts for every table.
 */
final class References extends TreeWalker<RuntimeException> {
  private final Set<String> tables = new HashSet<>();
  private final Set<String> columns = new HashSet<>();
  private boolean usesUnnamedColumns;
  private boolean hasArithmetic;

  private References() {}

  static References of(StoredDefinition user) throws StatementException {
    References references = new References();
    references.statement(new SqlParser(user.sql(), Dialect.SQLITE).parseStatement());
    return references;
  }

  /** Whether a query reads the table or a statement writes it. */
  boolean usesTable(String name) {
    return tables.contains(SqlNames.lower(name));
  }

  boolean mayUseColumn(String name) {
    return usesUnnamedColumns || columns.contains(SqlNames.lower(name));
  }

  boolean hasArithmetic() {
    return hasArithmetic;
  }

  @Override
  public void statement(StatementTree tree) {
    if (tree instanceof StatementTree.Insert insert) {
      usesUnnamedColumns |= insert.columns().isEmpty();
      insert.columns().forEach(this::addColumn);
    }
    super.statement(tree);
  }

  @Override
  public void expression(Expression node) {
    if (node.form() == Form.COLUMN) {
      addColumn(node.name());
    }
    usesUnnamedColumns |= node.form() == Form.STAR;
    hasArithmetic |=
        node.form() == Form.ARITHMETIC || node.form() == Form.SIGN || node.form() == Form.JSON_PATH;
    super.expression(node);
  }

  @Override
  protected void target(StatementTree.Target target) {
    tables.add(SqlNames.lower(target.table()));
    super.target(target);
  }

  @Override
  protected void assignment(StatementTree.Assignment assignment) {
    assignment.columns().forEach(this::addColumn);
    super.assignment(assignment);
  }

  @Override
  protected void join(QueryTree.Join join) {
    if (join.source() instanceof QueryTree.Named named) {
      tables.add(SqlNames.lower(named.name()));
    }
    usesUnnamedColumns |= join.natural();
    join.using().forEach(this::addColumn);
    super.join(join);
  }

  private void addColumn(String name) {
    columns.add(SqlNames.lower(name));
  }
}
