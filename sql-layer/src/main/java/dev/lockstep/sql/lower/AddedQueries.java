package dev.lockstep.sql.lower;

/** The names by which later stages know the queries that lowering has added. */
public final class AddedQueries {
  /** Labels the result of the query that finds the rows of a DELETE with USING. */
  public static final String DELETED = "lockstep_deleted";

  private AddedQueries() {}
}
