package dev.lockstep.sql.ddl.hint;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.inverted.InvertedIndex;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.GinDefinition;
import dev.lockstep.sql.syntax.Hint;
import dev.lockstep.sql.syntax.HintedStatement;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Removes the hints that the parser has found in a definition, and words their warnings. */
final class DefinitionHints {

  private final HintedStatement statement;
  private final Catalog catalog;
  private final Words words;
  private final EditedText text;
  private final Hints.Trial trial;
  private final Set<String> warnings = new LinkedHashSet<>();

  DefinitionHints(HintedStatement statement, Catalog catalog, Hints.Trial trial) {
    this.trial = trial;
    this.statement = statement;
    this.catalog = catalog;
    this.words = Words.of(statement.sql());
    this.text = new EditedText(statement.sql());
  }

  Hints remove() throws StatementException, SQLException {
    List<Span> actions = new ArrayList<>();
    for (Hint hint : statement.hints()) {
      if (hint instanceof Hint.Option option) {
        cut(option.span(), words, text);
        warn(option.topic());
      } else if (hint instanceof Hint.Action action) {
        actions.add(action.span());
        warn(action.topic());
      } else if (hint instanceof Hint.Include include) {
        appendToKeys(include);
      } else if (!invert((Hint.SearchIndex) hint)) {
        leaveEmpty((Hint.SearchIndex) hint);
      }
    }
    if (!actions.isEmpty() && statement.tree() instanceof Definition.AlterTable alter) {
      return new Hints(withoutActions(alter, actions), List.copyOf(warnings));
    }
    // A syntax error follows. Without these actions, the next stage finds that one.
    actions.forEach(this::cutWithComma);
    return new Hints(text.current(), List.copyOf(warnings));
  }

  private void cutWithComma(Span action) {
    int next = action.endToken(words.tokens());
    if (words.isSymbol(next, ',')) {
      text.replace(new Span(action.start(), words.tokens().get(next).end()), "");
    }
  }

  /** Removes a clause and the white space before it. */
  static void cut(Span clause, Words words, EditedText text) {
    int start = words.tokens().get(clause.firstToken(words.tokens()) - 1).end();
    boolean touchesNext =
        clause.end() < words.sql().length() && Character.isLetter(text.charAt(clause.end()));
    text.replace(new Span(start, clause.end()), touchesNext ? " " : "");
  }

  private void warn(Hint.Topic topic) {
    if (topic != Hint.Topic.DEFAULT) {
      warnings.add(warning(topic));
    }
  }

  static String warning(Hint.Topic topic) {
    return switch (topic) {
      case DEFAULT -> throw new IllegalArgumentException("a default needs no warning");
      case CLUSTER -> "CLUSTER is ignored: rows stay in their order";
      case COLUMN_STATISTICS -> "SET STATISTICS is ignored: ANALYZE chooses its own sample";
      case IDENTITY_KIND -> "SET GENERATED is ignored: an identity column accepts your own values";
      case CONCURRENTLY -> Hints.NOT_CONCURRENT;
      case DEFERRABLE_KEY -> "DEFERRABLE is ignored: a unique key is checked at once, for each row";
      case INCLUDE_IN_KEY ->
          "INCLUDE is ignored in a unique key: its columns are read from the table";
      case INDEX_METHOD -> "the index method is ignored: every index is a B-tree";
      case LOGGING -> "UNLOGGED is ignored: every change is logged and replicated";
      case NULLS_ORDER ->
          "NULLS FIRST or LAST is ignored in an index: queries still sort as they ask";
      case OPERATOR_CLASS -> "the operator class is ignored: the index has the order of its type";
      case REPLICA_IDENTITY -> "REPLICA IDENTITY is ignored: CREATE FEED publishes changes";
      case NO_ROW_SECURITY -> "row security is always disabled";
      case STORAGE -> "storage parameters are ignored: SQLite lays out the pages";
      case TABLESPACE -> "TABLESPACE is ignored: a database is one file";
    };
  }

  private void appendToKeys(Hint.Include include) {
    text.replace(
        include.keys(), text.current(include.keys()) + ", " + text.original(include.columns()));
    cut(include.span(), words, text);
    warnings.add("the columns of INCLUDE become the last keys of the index");
  }

  /** Declares an inverted index. Returns false if no key of it would have terms. */
  private boolean invert(Hint.SearchIndex index) throws SQLException {
    if (!catalog.indexes().hasRowid(index.table().name())) {
      return false;
    }
    String keys = GinDefinition.written(index, words);
    String head = text.current(new Span(0, index.span().start()));
    try {
      if (trial.translate(head + keys).stream()
          .allMatch(each -> InvertedIndex.of(each.sql()) == null)) {
        return false;
      }
    } catch (StatementException lacksFunctionOrSyntax) {
      return false;
    }
    text.replace(index.span(), keys);
    Span lastKey = index.keys().get(index.keys().size() - 1).span();
    if (words.are(lastKey.endToken(words.tokens()) + 1, "WITH")) {
      warn(Hint.Topic.STORAGE);
    }
    return true;
  }

  /**
   * Makes an index without entries, since a B-tree would cost writes and serve none of the
   * searches. It has the name and the columns, so that later statements can drop or rename them.
   */
  private void leaveEmpty(Hint.SearchIndex index) throws SQLException {
    CatalogTable table = catalog.table(index.table().name());
    String columns =
        index.keys().stream()
            .flatMap(key -> key.names().stream())
            .filter(
                key -> !key.inExpression() || (table != null && table.column(key.name()) != null))
            .map(key -> Words.name(key.name()))
            .distinct()
            .collect(Collectors.joining(", "));
    text.replace(index.span(), "(" + (columns.isEmpty() ? "0" : columns) + ") WHERE 0 = 1");
    warnings.add(
        "an index USING "
            + index.method()
            + " stays empty: searches that would use it read the table");
  }

  private String withoutActions(Definition.AlterTable alter, List<Span> hints)
      throws StatementException, SQLException {
    List<Span> kept = alter.actionSpans();
    if (kept.isEmpty()) {
      if (!alter.ifExists()) {
        new Utilities(statement.sql(), catalog).requireRelation(alter.name());
      }
      return "";
    }
    Span all =
        new Span(
            Math.min(kept.get(0).start(), hints.get(0).start()),
            Math.max(kept.get(kept.size() - 1).end(), hints.get(hints.size() - 1).end()));
    text.replace(all, kept.stream().map(text::current).collect(Collectors.joining(", ")));
    return text.current();
  }
}
