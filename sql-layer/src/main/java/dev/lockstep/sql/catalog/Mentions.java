package dev.lockstep.sql.catalog;

import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the names of a statement refer to, as the binder has found it.
 *
 * @param isExact false if the statement does not bind. It may then use every table and column
 * @param layout what a rename must respect, so that all names keep their meaning
 */
public record Mentions(List<Mention> all, boolean isExact, Layout layout) {
  /**
   * The names that a statement declares or derives, in lower case where they have no span.
   *
   * @param sources the names of its common tables, and of the entries of its FROM clauses
   * @param columns the columns of all its sources, and the aliases of its results
   * @param doubtful the names that were taken for outer columns, although a nearer source has
   *     unknown columns
   * @param mergesColumns whether it has USING or NATURAL
   */
  public record Layout(
      Set<String> sources,
      Set<String> columns,
      Set<String> doubtful,
      boolean mergesColumns,
      List<BareName> bareNames,
      List<Label> labels,
      List<Star> stars) {
    public static final Layout UNKNOWN =
        new Layout(Set.of(), Set.of(), Set.of(), false, List.of(), List.of(), List.of());
  }

  /**
   * A name without a qualifier.
   *
   * @param qualifier one that would not change its meaning, or null if there is none
   */
  public record BareName(Span span, String name, @Nullable String qualifier) {}

  /**
   * A result that is named after a column.
   *
   * @param isImplied whether only PostgreSQL's rules give it that name, as for {@code a::text}
   */
  public record Label(Span result, Span column, boolean isImplied) {}

  /**
   * A star in a select list.
   *
   * @param fields its columns, or none if a list cannot replace it
   * @param isLabelled whether its columns' names matter
   */
  public record Star(Span span, List<Field> fields, boolean isLabelled) {}

  /**
   * A column of a {@link Star}.
   *
   * @param table null unless the source is a table or view
   */
  public record Field(String source, String name, @Nullable String table) {}

  /** Returns the mentions of one kind. */
  public <T extends Mention> Stream<T> of(Class<T> kind) {
    return all.stream().filter(kind::isInstance).map(kind::cast);
  }

  /** Returns the lower-case names of the tables and views that are read, written or referred to. */
  public Set<String> tables() {
    return Stream.concat(of(Mention.Entry.class), of(Mention.Target.class))
        .map(mention -> SqlNames.lower(mention.table()))
        .collect(Collectors.toSet());
  }

  /** Returns the ways in which a column is used. */
  public Set<Mention.Way> waysOf(String table, String column) {
    return isExact
        ? of(Mention.Column.class)
            .filter(mention -> mention.is(table, column))
            .map(Mention.Column::way)
            .collect(Collectors.toSet())
        : Set.of(Mention.Way.NAME);
  }
}
