package dev.lockstep.sql.catalog;

import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;

/** A place in a statement that refers to a table or view, or to one of its columns. */
public sealed interface Mention {
  Span span();

  /** Returns the name of the table or view, which need not exist. */
  String table();

  /**
   * The name of an entry of FROM, without its schema.
   *
   * @param join the whole entry
   */
  record Entry(Span span, String table, Join join) implements Mention {}

  /** The table that a statement changes, or the parent of a foreign key. */
  record Target(Span span, String table) implements Mention {}

  /** The table that the definition creates, or to which its index or trigger belongs. */
  record Owner(Span span, String table) implements Mention {}

  /**
   * A table's own name before a column, as a whole row, or as its alias.
   *
   * @param isOfEntry whether it stands for an {@link Entry}
   */
  record Qualifier(Span span, String table, boolean isOfEntry) implements Mention {}

  /**
   * A use of a column. The span is that of its name, or else of the form that implies it.
   *
   * @param isOfEntry whether the column comes from an {@link Entry}
   */
  record Column(Span span, String table, String name, Way way, boolean isOfEntry)
      implements Mention {
    public boolean is(String otherTable, String otherName) {
      return SqlNames.same(table, otherTable) && SqlNames.same(name, otherName);
    }
  }

  /** How a statement comes to use a column. */
  enum Way {
    /** By its name, in an expression or in a list of columns. */
    NAME,
    /** By its name after a trigger's UPDATE OF, which does not read it. */
    EVENT,
    /** Through {@code *}. */
    STAR,
    /** Through USING, NATURAL or PIVOT, where its name also decides about other columns. */
    MATCH,
    /** As a part of a whole row, which shows its name when it becomes JSON. */
    ROW,
    /** By its position, in a list of aliases or an INSERT without columns. */
    POSITION
  }
}
