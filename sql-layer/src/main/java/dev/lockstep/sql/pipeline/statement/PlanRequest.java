package dev.lockstep.sql.pipeline.statement;

import java.util.List;

/**
 * What EXPLAIN must know of its statement to show a readable plan.
 *
 * @param runs whether the statement runs, as with ANALYZE
 * @param verbose whether the plan shows the SQL that SQLite gets
 * @param tables the tables that the statement itself names
 */
public record PlanRequest(boolean runs, boolean verbose, Format format, List<TableRead> tables) {
  /** What the analysed text has in front of the statement. */
  public static final String PREFIX = "EXPLAIN QUERY PLAN ";

  /** The label of the plan's only column. */
  public static final String LABEL = "QUERY PLAN";

  /** The values of the option FORMAT. */
  public enum Format {
    TEXT,
    JSON,
    XML
  }

  /**
   * A table in one place of the statement.
   *
   * @param alias the name by which SQLite's plan calls it
   * @param filters the conditions that read only this table
   * @param indexes the keys of indexes that might serve the statement, best first
   * @param isSortedAndLimited whether the statement wants the first rows in an order of this table
   */
  public record TableRead(
      String table,
      String alias,
      List<Filter> filters,
      List<String> indexes,
      boolean isSortedAndLimited) {}

  /** A condition as the user wrote it, with the columns that it reads outside subqueries. */
  public record Filter(String text, List<String> columns) {}
}
