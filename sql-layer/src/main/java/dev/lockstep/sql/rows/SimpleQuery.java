package dev.lockstep.sql.rows;

import dev.lockstep.sql.rows.Condition.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** A SELECT of one table, or with inner and left joins, as its text tells. */
final class SimpleQuery {
  /** Those of other kinds of joins are among them, so that they count as no alias. */
  private static final Set<String> AFTER_SOURCE =
      Set.of(
          ",", "join", "inner", "cross", "left", "right", "full", "outer", "natural", "on", "using",
          "where");

  /**
   * A table behind FROM or JOIN. Names are in lower case.
   *
   * @param qualifier its alias, or else its name
   * @param condition what holds for those of its rows that can make a difference
   */
  record Source(String table, String qualifier, Condition condition) {}

  private final StatementText text;
  private final List<Source> sources = new ArrayList<>();

  /** Each adds a condition that holds for all sources. */
  private final List<Consumer<Condition>> common = new ArrayList<>();

  private SimpleQuery(StatementText text) {
    this.text = text;
  }

  /** None if the statement is not that simple, or has no WHERE. */
  static List<Source> sourcesOf(StatementText text) {
    SimpleQuery query = new SimpleQuery(text);
    return text != null && text.is(0, "select") && query.parse() ? query.sources : List.of();
  }

  private boolean parse() {
    int i = source(text.find(0, Set.of("from")) + 1, false);
    while (!text.is(i, "where")) {
      boolean left = text.is(i, "left");
      i += left || text.is(i, "inner") || text.is(i, "cross") ? 1 : 0;
      i += left && text.is(i, "outer") ? 1 : 0;
      if (!text.is(i, "join") && !text.is(i, ",")) {
        return false;
      }
      i = source(i + 1, left);
    }
    for (Source source : sources) {
      source.condition().add(text, i + 1, text.find(i, StatementText.AFTER_WHERE));
      common.forEach(adding -> adding.accept(source.condition()));
    }
    return true;
  }

  /** Returns the token behind it and its ON or USING. */
  private int source(int first, boolean left) {
    int i = text.is(first + 1, ".") ? first + 2 : first;
    String table = text.name(i);
    if (text.is(i + 1, "as")) {
      i += 2;
    } else if (text.isName(i + 1) && !AFTER_SOURCE.contains(text.word(i + 1))) {
      i++;
    }
    Source source = new Source(table, text.name(i), new Condition());
    sources.add(source);
    int word = i + 1;
    if (!text.is(word, "on") && !text.is(word, "using")) {
      return word;
    }
    // If such a word is a column here, no join follows it, and parsing fails.
    int end = text.find(word + 1, AFTER_SOURCE);
    Consumer<Condition> adding =
        text.is(word, "on")
            ? condition -> condition.add(text, word + 1, end)
            : using(word + 2, end);
    if (left) {
      // The rows of the other tables stay, whatever it says.
      adding.accept(source.condition());
    } else {
      common.add(adding);
    }
    return end;
  }

  /** The text tells whose columns these are only if there are two tables so far. */
  private Consumer<Condition> using(int from, int to) {
    List<String> qualifiers = sources.stream().map(Source::qualifier).toList();
    return condition -> {
      for (int i = from; i < to && qualifiers.size() == 2; i += 2) {
        condition.addPair(
            new Column(qualifiers.get(0), text.name(i)),
            new Column(qualifiers.get(1), text.name(i)));
      }
    };
  }
}
