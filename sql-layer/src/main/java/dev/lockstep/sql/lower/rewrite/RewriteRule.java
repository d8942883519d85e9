package dev.lockstep.sql.lower.rewrite;

import java.util.Locale;

/** A way to lower a statement so that SQLite finds the same result faster. */
public enum RewriteRule {
  OPTIONAL_FILTER("searches for a filter that its parameter has not switched off"),
  PREFIX_RANGE("searches for the prefix of a computed pattern"),
  KEYSET_BOUND("starts a page where the one before has ended"),
  DATE_RANGE("limits a column to the days around the day, month or year that is compared"),
  IMPLIED_FILTER("filters each table by what an OR over several tables implies"),
  SAMPLED_FILTER("estimates from a sample how many rows pass the filters of a join"),
  INDEXED_EXPRESSION("spells an expression as an index stores it"),
  INVERTED_INDEX("tests only the rows that an inverted index names"),
  SORTED_PREFIX("finds the first rows in an index that sorts NULL or a key otherwise"),
  EXTREME_ROW("finds the least or greatest long decimal in an index"),
  BOTH_ENDS("finds several least and greatest values in indexes"),
  FIRST_GROUPS("ranks only the rows of DISTINCT ON that LIMIT keeps"),
  EXISTS_FIRST("starts with the rows that the filter of an EXISTS finds in an index"),
  TEMPORARY_INDEX("indexes a table once for a correlated subquery"),
  ROW_NOT_IN("looks up a row that cannot hold NULL in the set of NOT IN"),
  DATE_TEXT("cuts the parts of a date out of its stored text"),
  UTC_SESSION("skips the conversion of instants while the session is in UTC"),
  LOCAL_DAY("converts an instant to a named zone only in the hours that may change its day"),
  JSON_PATH("reads a value from a document with one path"),
  ASCII_CASE("lets SQLite change the case of a text that is ASCII"),
  PREFILTER("looks for a substring before it parses or matches a value"),
  INTEGER_ARITHMETIC("computes sums and quotients of decimals with integers");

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
