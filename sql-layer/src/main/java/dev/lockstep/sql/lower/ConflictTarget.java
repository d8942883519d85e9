package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.IndexTerms;
import dev.lockstep.sql.catalog.UncheckedSqlException;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.IndexKey;
import java.sql.SQLException;
import java.util.List;

/** The lowered expressions of ON CONFLICT. */
record ConflictTarget(List<Bound> nodes, IndexKey key) {
  /** Takes the spelling of a unique index that differs only in {@link NeutralCasts}. */
  void respell(Catalog catalog, String table, EditedText text) {
    List<String> parts = nodes.stream().map(node -> text.current(node.place())).toList();
    int count = key.sortKeys().size();
    IndexTerms own =
        IndexTerms.of(parts.subList(0, count), key.where() == null ? null : parts.get(count));
    if (own == null) {
      return;
    }
    List<IndexTerms> indexes;
    try {
      indexes = IndexTerms.ofUniqueIndexes(catalog, table);
    } catch (SQLException e) {
      throw new UncheckedSqlException(e);
    }
    if (indexes.stream().anyMatch(index -> index.isFoundBy(own, cast -> false))) {
      return;
    }
    for (IndexTerms index : indexes) {
      if (index.isFoundBy(own, new NeutralCasts(nodes))) {
        List<String> stored = index.texts();
        for (int i = 0; i < stored.size(); i++) {
          text.replace(nodes.get(i).place(), stored.get(i));
        }
        return;
      }
    }
  }
}
