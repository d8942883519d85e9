package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.sql.SQLException;
import java.util.List;

/** Finds the privileges that a write needs on the table that it changes. */
final class ChangeRights {
  private ChangeRights() {}

  /** Returns them as a bit set. As in PostgreSQL, SELECT is needed if the write reads a column. */
  static int of(StatementShape shape, Catalog catalog) throws SQLException {
    String verb = shape.word(shape.verb());
    boolean replaces =
        verb.equals("REPLACE")
            || (shape.word(shape.verb() + 1).equals("OR")
                && shape.word(shape.verb() + 2).equals("REPLACE"));
    int rights =
        switch (verb) {
          case "UPDATE" -> Privilege.UPDATE.bit();
          case "DELETE" -> Privilege.DELETE.bit();
          default -> Privilege.INSERT.bit();
        };
    for (int i = shape.verb(); i < shape.tokens().size(); i++) {
      if (shape.word(i).equals("DO") && shape.word(i + 1).equals("UPDATE")) {
        rights |= Privilege.UPDATE.bit() | Privilege.SELECT.bit();
      }
    }
    return rights
        | (replaces ? Privilege.DELETE.bit() : 0)
        | (readsTarget(SqlParser.tryParse(shape.sql()), catalog) ? Privilege.SELECT.bit() : 0);
  }

  private static boolean readsTarget(StatementTree tree, Catalog catalog) throws SQLException {
    return switch (tree) {
      case StatementTree.Insert insert -> {
        // The query that gives the new rows cannot see the target.
        TargetColumns columns = new TargetColumns(insert.target(), insert.returning(), catalog);
        for (StatementTree.Upsert upsert : insert.upserts()) {
          columns.isRead |= upsert.key() != null || upsert.constraint() != null;
        }
        for (QueryTree.Output output : insert.returning()) {
          columns.expression(output.expression());
        }
        yield columns.isRead;
      }
      case StatementTree.SearchedChange change -> {
        // Whoever may update a sequence may also call nextval(), and so knows its value.
        SchemaObject target = catalog.schema().relation(change.target().table());
        if (change instanceof StatementTree.Update
            && target != null
            && target.kind() == SchemaObject.Kind.SEQUENCE) {
          yield false;
        }
        TargetColumns columns = new TargetColumns(change.target(), change.returning(), catalog);
        columns.statement(change);
        yield columns.isRead;
      }
      case null, default -> true;
    };
  }

  /** Looks for a name that may mean a column of the target. */
  private static final class TargetColumns extends TreeWalker<SQLException> {
    private final StatementTree.Target target;
    private final Catalog catalog;
    private boolean isRead;

    TargetColumns(StatementTree.Target target, List<QueryTree.Output> returning, Catalog catalog) {
      this.target = target;
      this.catalog = catalog;
      this.isRead =
          returning.stream().anyMatch(each -> each.expression().form() == Expression.Form.STAR);
    }

    @Override
    public void expression(Expression node) throws SQLException {
      if (node.form() == Expression.Form.COLUMN && node.qualifier() == null) {
        isRead |= mayHave(node.name());
      } else if (node.form() == Expression.Form.COLUMN || node.form() == Expression.Form.STAR) {
        isRead |=
            node.qualifier() != null
                && (SqlNames.same(node.qualifier(), target.table())
                    || SqlNames.same(node.qualifier(), target.alias()));
      }
      super.expression(node);
    }

    private boolean mayHave(String name) throws SQLException {
      SchemaObject table = catalog.schema().relation(target.table());
      return table == null
          || table.kind() != SchemaObject.Kind.TABLE
          || name.matches("(?i)rowid|oid|_rowid_")
          || catalog.columnsOf(target.table()).stream()
              .anyMatch(column -> SqlNames.same(column.name(), name));
    }
  }
}
