package dev.lockstep.sql.runtime.error;

import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.StatementSplitter;

/** Thrown when a statement is invalid or refused before anything is executed. */
public final class StatementException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient SqlError error;
  private final transient String probe;
  private final transient ErrorLocation place;
  private final int entry;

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
    this(error, probe, place, 0);
  }

  private StatementException(SqlError error, String probe, ErrorLocation place, int entry) {
    super(error.message() + " [" + error.sqlState() + "]");
    this.error = error;
    this.probe = probe;
    this.place = place;
    this.entry = entry;
  }

  /**
   * Returns a copy with the error position appended to the message.
   *
   * @param text the SQL that the client sent
   * @param statement the failed statement's index in {@code text}
   */
  public StatementException located(String text, int statement) {
    return locatedAt(text, place.isKnown() ? StatementSplitter.startOf(text, statement) : 0);
  }

  /** Returns a copy that belongs to the entry of a batch with this index. */
  public StatementException inEntry(int index) {
    return new StatementException(error, probe, place, index);
  }

  /** Returns the index of the failed entry of a batch; 0 if no particular entry has failed. */
  public int entry() {
    return entry;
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

  /** Returns a copy that points at a part of the statement. */
  public StatementException at(Span part) {
    return new StatementException(
        error, probe, new ErrorLocation(part.start(), part.end(), place.meant()));
  }

  /** Returns a copy whose position refers to the text from which the failed one was translated. */
  public StatementException tracedBack(String translated, String written) {
    return new StatementException(error, probe, place.tracedBack(translated, written));
  }

  /** Returns a copy whose position refers to the whole text, given the part that has failed. */
  public StatementException within(Span part) {
    return !place.isKnown()
        ? this
        : at(new Span(part.start() + place.start(), part.start() + place.end()));
  }

  public ErrorLocation place() {
    return place;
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
