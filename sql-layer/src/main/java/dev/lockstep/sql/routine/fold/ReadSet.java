package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.bind.MentionBinder;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.Mentions;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.paraphrase.Paraphrases;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The tables and columns that folded bodies may read, also through views. */
final class ReadSet {

  private final Catalog catalog;
  private final Set<String> tables = new TreeSet<>(SqlNames.ORDER);
  private final List<Mentions> queries = new ArrayList<>();
  private boolean hasViewOfUser;

  ReadSet(Catalog catalog) {
    this.catalog = catalog;
  }

  void add(Mentions query) throws SQLException {
    queries.add(query);
    for (String name : query.tables()) {
      CatalogTable table = catalog.table(name);
      if (table != null && tables.add(name) && table.view() != null) {
        SchemaObject view = catalog.schema().relation(name);
        hasViewOfUser |= Paraphrases.readsUser(view.stored().sql());
        add(MentionBinder.ofStored(view, catalog));
      }
    }
  }

  /** Whether one of the views asks for {@code current_user}. */
  boolean hasViewOfUser() {
    return hasViewOfUser;
  }

  boolean reads(String table) {
    return tables.contains(table);
  }

  /** Whether an UPDATE of these columns could change what is read. */
  boolean reads(CatalogTable table, Collection<String> columns) {
    return reads(table.name())
        && (columns.stream().anyMatch(column -> reads(table, column))
            || table.columns().stream()
                .anyMatch(column -> column.generated() && reads(table, column.name())));
  }

  private boolean reads(CatalogTable table, String column) {
    return queries.stream().anyMatch(query -> !query.waysOf(table.name(), column).isEmpty());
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
