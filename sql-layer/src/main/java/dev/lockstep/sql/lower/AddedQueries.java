package dev.lockstep.sql.lower;

/** The names by which later stages know the queries that lowering has added. */
public final class AddedQueries {
  /** Labels the result of the query that finds the rows of a DELETE with USING. */
  public static final String DELETED = "lockstep_deleted";

  /** Labels the result of a query that adds one row to a join. */
  public static final String ONE_ROW = "lockstep_one";

  /** The common table of a {@link TemporaryIndex}. */
  public static final String COPY = "lockstep_copy";

  /** The common table of a {@link SortedPrefix}. It has the written FROM and WHERE. */
  public static final String CANDIDATES = "lockstep_candidates";

  private AddedQueries() {}
}
