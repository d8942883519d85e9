package dev.lockstep.importer.sqlite;

import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.util.List;
import java.util.Map;

/** Replaces the names of tables in the definition of a table or index. */
final class TableRenamer extends TreeWalker<RuntimeException> {
  private final EditedText text;
  private final Map<String, String> names;

  private TableRenamer(String sql, Map<String, String> names) {
    this.text = new EditedText(sql);
    this.names = names;
  }

  /**
   * Returns the definition with new names, which {@code names} has under the lower-case old ones.
   */
  static String renamed(String sql, StatementTree tree, Map<String, String> names) {
    TableRenamer renamer = new TableRenamer(sql, names);
    if (tree instanceof Definition.CreateTable table) {
      renamer.rename(table.head().name());
    } else if (tree instanceof Definition.CreateVirtualTable table) {
      renamer.rename(table.head().name());
    } else if (tree instanceof Definition.CreateIndex index) {
      renamer.rename(index.table());
    }
    renamer.statement(tree);
    return renamer.text.current();
  }

  @Override
  protected void constraint(Constraint constraint) {
    super.constraint(constraint);
    if (constraint.rule() instanceof Constraint.ForeignKey key) {
      rename(key.parent());
    }
  }

  /** Renames the qualifier of a column, as in {@code CHECK (orders.total > 0)}. */
  @Override
  public void expression(Expression node) {
    super.expression(node);
    if (node.form() == Form.COLUMN && node.qualifier() != null) {
      String column = text.original(node.span());
      List<SqlToken> parts = SqlTokens.of(column);
      SqlToken table = parts.get(parts.size() - 3);
      String name = names.get(SqlNames.lower(node.qualifier()));
      if (name != null) {
        text.replace(
            node.span(),
            column.substring(0, table.start())
                + ImportSql.quoted(name)
                + column.substring(table.end()));
      }
    }
  }

  private void rename(ObjectName table) {
    String name = names.get(SqlNames.lower(table.name()));
    if (name != null) {
      text.replace(table.span(), ImportSql.quoted(name));
    }
  }
}
