package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/** Translates CREATE INDEX without a name, with a method, or with a schema before the table. */
public final class NewIndex {
  private NewIndex() {}

  /**
   * Returns the statement in SQLite's dialect. The method is dropped, as every index is a B-tree.
   */
  static String translate(SourceText text, Definition.CreateIndex index, Catalog catalog)
      throws SQLException {
    ObjectName name = index.head().name();
    ObjectName table = index.table();
    if (name != null && index.method() == null && table.schema() == null) {
      return text.sql();
    }
    Span indexKeyword = text.token(index.unique() ? 2 : 1);
    Span tableName = text.lastToken(table.span());
    List<Expression> keys = index.key().sortKeys();
    // SQLite accepts "CREATE INDEX main.i ON t", but not "CREATE INDEX i ON main.t".
    String schema =
        table.schema() == null ? "" : text.of(table.span().through(text.tokenBefore(tableName)));
    return "%s %s ON %s %s"
        .formatted(
            text.through(indexKeyword),
            name == null
                ? schema + unusedName(table, keys, "idx", catalog)
                : text.of(text.tokenAfter(indexKeyword).through(name.span())),
            text.of(tableName),
            text.from(text.tokenBefore(keys.get(0).span())));
  }

  /** Returns an unused name in PostgreSQL's style, such as {@code table_column_idx}, in quotes. */
  static String unusedName(
      ObjectName table, List<Expression> sortKeys, String ending, Catalog catalog)
      throws SQLException {
    if (catalog.convertsValues()) {
      return Words.name(
          GeneratedNames.unused(table.name(), GeneratedNames.namesOf(sortKeys), ending, catalog));
    }
    return Words.name(catalog.unusedName(simpleName(table, sortKeys, ending)));
  }

  /** Returns the name that SQLite's mode generates. 0.2.0 did so in both modes. */
  public static String simpleName(ObjectName table, List<Expression> sortKeys, String ending) {
    return sortKeys.stream()
        .map(NewIndex::label)
        .collect(Collectors.joining("_", table.name() + "_", "_" + ending));
  }

  private static String label(Expression key) {
    return switch (key.form()) {
      case SORT_KEY, COLLATE -> label(key.operand(0));
      case COLUMN -> key.name();
      default -> "expr";
    };
  }
}
