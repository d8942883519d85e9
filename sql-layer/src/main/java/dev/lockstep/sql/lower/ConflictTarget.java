package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.IndexTerms;
import dev.lockstep.sql.legacy.MarkedTypes;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.IndexKey;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.type.SqlType;
import java.sql.SQLException;
import java.util.List;

/**
 * The lowered expressions of ON CONFLICT. PostgreSQL ignores a cast from one text to another when
 * it seeks their index, and pg_dump adds such casts: {@code lower((email)::text)}.
 */
record ConflictTarget(List<Bound> nodes, IndexKey key) {
  /** Takes the spelling of a unique index that differs only in such casts. */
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
      throw new IllegalStateException("cannot read the indexes", e);
    }
    if (indexes.stream().anyMatch(index -> index.isFoundBy(own, cast -> false))) {
      return;
    }
    for (IndexTerms index : indexes) {
      if (index.isFoundBy(own, this::changesNothing)) {
        List<String> stored = index.texts();
        for (int i = 0; i < stored.size(); i++) {
          text.replace(nodes.get(i).place(), stored.get(i));
        }
        return;
      }
    }
  }

  private boolean changesNothing(Expression cast) {
    SqlType target = MarkedTypes.read(cast.name());
    Expression value = cast.operand(0).ungrouped();
    return target != null
        && isPlainText(target)
        && !cast.name().contains("(")
        && switch (value.form()) {
          case STRING -> true;
          case CAST -> changesNothing(value);
          case COLUMN ->
              nodes.stream().anyMatch(node -> node.contains(part -> isText(part, value.name())));
          default -> false;
        };
  }

  private static boolean isText(Bound node, String column) {
    return node.form() == Form.COLUMN
        && SqlNames.same(node.name(), column)
        && isPlainText(node.type());
  }

  private static boolean isPlainText(SqlType type) {
    return type.is(SqlType.Kind.TEXT) && !type.isFixedLength() && type.custom() == null;
  }
}
