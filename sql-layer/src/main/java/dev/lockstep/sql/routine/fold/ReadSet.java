package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The tables and columns that folded bodies may read, also through views. Judges by names. */
final class ReadSet {

  private final Catalog catalog;
  private final Set<String> tables = new TreeSet<>(SqlNames.ORDER);
  private final Set<String> names = new TreeSet<>(SqlNames.ORDER);
  private boolean readsAllColumns;

  ReadSet(Catalog catalog) {
    this.catalog = catalog;
  }

  void add(StatementTree statement) throws SQLException {
    List<String> sources = new ArrayList<>();
    new TreeWalker<RuntimeException>() {
      @Override
      protected void join(QueryTree.Join join) {
        if (join.source() instanceof QueryTree.Named named) {
          sources.add(named.name());
        }
        names.addAll(join.using());
        readsAllColumns |= join.natural() || !join.columns().isEmpty();
        super.join(join);
      }

      @Override
      public void expression(Expression node) {
        if (node.form() == Form.COLUMN) {
          names.add(node.name());
        }
        readsAllColumns |=
            node.form() == Form.STAR
                || (node.form() == Form.CALL && node.name().matches(".*json.*_agg|.*to_jsonb?"));
        super.expression(node);
      }
    }.statement(statement);
    for (String source : sources) {
      CatalogTable table = catalog.table(source);
      if (table != null && tables.add(source) && table.view() != null) {
        add(SqlParser.tryParse(table.view()));
      }
    }
  }

  boolean reads(String table) {
    return tables.contains(table);
  }

  /** Whether an UPDATE of these columns could change what is read. */
  boolean reads(CatalogTable table, Collection<String> columns) {
    return reads(table.name())
        && (readsAllColumns
            || columns.stream().anyMatch(names::contains)
            || table.columns().stream()
                .anyMatch(column -> column.generated() && names.contains(column.name())));
  }

  /** Refuses a statement's common table that a folded body would read in place of a table. */
  void refuseHiding(List<QueryTree.CommonTable> commonTables) throws StatementException {
    for (QueryTree.CommonTable common : commonTables) {
      if (reads(common.name())) {
        throw Refusal.unsupported(
            "WITH %s hides a table that a function or trigger of the statement reads; rename it"
                .formatted(common.name()));
      }
    }
  }
}
