package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.IndexTerms;
import dev.lockstep.sql.catalog.UncheckedSqlException;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.EqualNulls;
import dev.lockstep.sql.syntax.IndexKey;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The lowered expressions of ON CONFLICT. */
record ConflictTarget(List<Bound> nodes, IndexKey key) {
  /**
   * Takes the spelling of a unique index that differs only in {@link NeutralCasts}, or else of one
   * that was written alike. Its literals may have been read in another time zone. The last choice
   * is an index whose condition follows from this one.
   */
  void respell(Catalog catalog, String table, EditedText text) {
    List<String> parts = nodes.stream().map(node -> text.current(node.place())).toList();
    int count = key.sortKeys().size();
    IndexTerms own =
        IndexTerms.of(parts.subList(0, count), key.where() == null ? null : parts.get(count));
    if (own == null) {
      return;
    }
    List<IndexTerms> indexes;
    Optional<IndexTerms> writtenAlike;
    try {
      indexes = IndexTerms.ofUniqueIndexes(catalog, table);
      writtenAlike = IndexTerms.ofUniqueIndexWrittenAs(key, catalog, table);
    } catch (SQLException e) {
      throw new UncheckedSqlException(e);
    }
    if (indexes.stream().anyMatch(index -> index.isFoundBy(own, cast -> false))) {
      return;
    }
    indexes.stream()
        .filter(index -> index.isFoundBy(own, new NeutralCasts(nodes)))
        .findFirst()
        .or(() -> writtenAlike)
        .or(() ->
            indexes.stream()
                .filter(index -> index.isImpliedBy(own, new NeutralCasts(nodes)))
                .findFirst())
        .ifPresent(index -> {
          List<String> stored = index.texts();
          for (int i = 0; i < stored.size(); i++) {
            text.replace(nodes.get(i).place(), stored.get(i));
          }
        });
  }

  /**
   * Returns the terms to write for the keys of a target. A key with NULLS NOT DISTINCT gives way to
   * its companion, which finds all of its conflicts.
   */
  static List<String> withEqualNulls(
      List<String> keys, @Nullable String condition, Catalog catalog, String table) {
    try {
      for (IndexTerms index : IndexTerms.ofUniqueIndexes(catalog, table)) {
        List<String> terms = index.texts();
        int count = keys.size();
        List<String> values =
            terms.stream().map(EqualNulls::valueIn).takeWhile(Objects::nonNull).toList();
        if (values.size() == count) {
          IndexTerms original =
              IndexTerms.of(values, terms.size() > count ? terms.get(count) : null);
          IndexTerms target = IndexTerms.of(keys, condition);
          if (original != null && target != null && original.isFoundBy(target, cast -> false)) {
            return terms.subList(0, count);
          }
        }
      }
      return keys;
    } catch (SQLException e) {
      throw new UncheckedSqlException(e);
    }
  }

  /** Applies {@link #withEqualNulls} to the lowered terms. */
  void respellForEqualNulls(Catalog catalog, String table, EditedText text) {
    List<String> parts = nodes.stream().map(node -> text.current(node.place())).toList();
    int count = key.sortKeys().size();
    String condition = key.where() == null ? null : parts.get(count);
    List<String> terms = withEqualNulls(parts.subList(0, count), condition, catalog, table);
    for (int i = 0; i < count; i++) {
      text.replace(nodes.get(i).place(), terms.get(i));
    }
  }
}
