package dev.lockstep.sql.rewrite;

import java.util.Locale;

/** A way to lower a statement so that SQLite finds the same result faster. */
public enum RewriteRule {
  OPTIONAL_FILTER("searches for a filter that its parameter has not switched off"),
  PREFIX_RANGE("searches for the prefix of a computed pattern"),
  KEYSET_BOUND("starts a page where the one before has ended"),
  INDEXED_EXPRESSION("spells an expression as an index stores it"),
  SORTED_PREFIX("finds the first rows in an index that sorts NULL or a key otherwise"),
  TEMPORARY_INDEX("indexes a table once for a correlated subquery"),
  ROW_NOT_IN("looks up a row that cannot hold NULL in the set of NOT IN");

  private final String description;

  RewriteRule(String description) {
    this.description = description;
  }

  /** Returns the name that users see, such as {@code optional filter}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /** Returns what the rule does, as a sentence without its subject. */
  public String description() {
    return description;
  }
}
