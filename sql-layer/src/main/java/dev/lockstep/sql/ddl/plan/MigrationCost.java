package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.Comparator;
import java.util.List;

/** What a definition does to the stored rows, from the cheapest to the most expensive. */
public enum MigrationCost {
  NONE("changes only the definition"),
  FREE("frees every page"),
  READ("reads every row"),
  REWRITE("rewrites every row"),
  COPY("copies the table and its indexes");

  private final String description;

  MigrationCost(String description) {
    this.description = description;
  }

  public String description() {
    return description;
  }

  /** Returns the greatest cost among the SQLite statements that carry out a definition. */
  public static MigrationCost of(List<String> statements) {
    return statements.stream()
        .map(sql -> of(SqlParser.tryParse(sql), sql))
        .max(Comparator.naturalOrder())
        .orElse(NONE);
  }

  private static MigrationCost of(StatementTree tree, String sql) {
    if (tree instanceof Definition.AlterTable alter) {
      return of(alter.actions().get(0));
    } else if (tree instanceof Definition.Drop drop) {
      return (drop.kind() == Definition.ObjectKind.TABLE
                  || drop.kind() == Definition.ObjectKind.INDEX)
              && !sql.equals(AlterConditions.nothing(drop.name().name()))
              && hasUserRows(drop.name().name())
          ? FREE
          : NONE;
    } else if (tree instanceof StatementTree.Update update) {
      return hasUserRows(update.target().table()) ? REWRITE : NONE;
    } else if (tree instanceof StatementTree.Delete delete && delete.where() == null) {
      return hasUserRows(delete.target().table()) ? REWRITE : NONE;
    } else if (tree instanceof StatementTree.Insert insert && insert.rows() != null) {
      return sql.startsWith(TableRebuild.COPY) ? COPY : of(insert.rows());
    } else if (tree instanceof StatementTree.Read read) {
      return of(read.query());
    } else if (tree instanceof Definition.CreateTableAs table) {
      return table.withData() ? of(table.query()) : NONE;
    }
    return tree instanceof Definition.CreateIndex || sql.startsWith("REINDEX") ? READ : NONE;
  }

  private static MigrationCost of(Alteration action) {
    if (action instanceof Alteration.AddColumn add) {
      return add.column().constraints().stream()
              .anyMatch(each -> each.rule() instanceof Constraint.Check)
          ? READ
          : NONE;
    } else if (action instanceof Alteration.SetNullable set) {
      return set.rule().allowed() ? NONE : READ;
    } else if (action instanceof Alteration.AddConstraint) {
      return READ;
    }
    return action instanceof Alteration.DropColumn ? REWRITE : NONE;
  }

  private static MigrationCost of(QueryTree query) {
    boolean scans =
        query.limits().isEmpty()
            && query.selects().stream()
                .flatMap(select -> select.from().stream())
                .anyMatch(join ->
                    !(join.source() instanceof QueryTree.Named table) || hasUserRows(table.name()));
    return scans ? READ : NONE;
  }

  private static boolean hasUserRows(String table) {
    return !table.contains(SqlNames.SCRATCH)
        && !table.startsWith("sqlite_")
        && !table.startsWith("pragma_");
  }
}
