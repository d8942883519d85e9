package dev.lockstep.sql.error;

import dev.lockstep.sql.text.StatementSplitter;

/** Thrown when a statement is invalid or refused before anything is executed. */
public final class StatementException extends Exception {
  private static final long serialVersionUID = 1L;

  /**
   * Where in a script an error arose.
   *
   * @param statement the failed statement's index
   * @param failure its exception, whose message has no position yet
   */
  public record Origin(int statement, StatementException failure) {}

  private final transient SqlError error;
  private final transient String probe;
  private final transient ErrorLocation place;
  private final transient Origin origin;

  public StatementException(SqlError error) {
    this(error, null);
  }

  StatementException(SqlError error, String probe) {
    this(error, probe, ErrorLocation.UNKNOWN);
  }

  /**
   * Creates an exception for an error at a given place in the SQL. The message does not mention the
   * place; {@link #located} returns a copy whose message does.
   */
  public StatementException(SqlError error, String probe, ErrorLocation place) {
    this(error, probe, place, null);
  }

  private StatementException(SqlError error, String probe, ErrorLocation place, Origin origin) {
    super(error.message() + " [" + error.sqlState() + "]");
    this.error = error;
    this.probe = probe;
    this.place = place;
    this.origin = origin;
  }

  /**
   * Returns a copy with the error position appended to the message.
   *
   * @param text the SQL that the client sent
   * @param statement the failed statement's index in {@code text}
   */
  public StatementException located(String text, int statement) {
    int base = place.isKnown() ? StatementSplitter.startOf(text, statement) : 0;
    return new StatementException(
        locatedAt(text, base).error, probe, ErrorLocation.UNKNOWN, new Origin(statement, this));
  }

  /** Returns the statement that was {@link #located}, or null if the text failed as a whole. */
  public Origin origin() {
    return origin;
  }

  /**
   * Returns a copy with the error position appended to the message.
   *
   * @param base the offset of the failed statement in {@code text}
   */
  public StatementException locatedAt(String text, int base) {
    String description = place.describe(text, base);
    return new StatementException(
        new SqlError(error.sqlState(), error.vendorCode(), error.message() + description), probe);
  }

  public StatementException(String sqlState, int vendorCode, String message) {
    this(new SqlError(sqlState, vendorCode, message));
  }

  /** Whether analysis was cancelled or the node was busy, so that a retry may succeed. */
  public boolean isGivenUp() {
    return error.sqlState().equals(Refusal.BUSY) || error.sqlState().equals(Refusal.CANCELLED);
  }

  public StatementException withoutProbe() {
    return new StatementException(error, null, place);
  }

  /**
   * Returns a copy without the position, for errors in SQL other than the client's original text.
   */
  public StatementException withoutPlace() {
    return new StatementException(error, probe, new ErrorLocation(-1, -1, place.meant()));
  }

  public SqlError error() {
    return error;
  }

  /**
   * Returns an EXPLAIN query that tests whether this error still applies. For example, if a table
   * is missing, the query fails in the same way until the table is created. Returns null if the
   * error is unrelated to the schema, or if the failed statement follows DDL in the same SQL
   * string.
   */
  public String probe() {
    return probe;
  }
}
