package dev.lockstep.sql.error;

import dev.lockstep.sql.text.StatementSplitter;

/** A statement that is wrong or refused: its answer is the error, and nothing was executed. */
public final class StatementException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient SqlError error;
  private final transient String probe;
  private final transient ErrorLocation place;

  public StatementException(SqlError error) {
    this(error, null);
  }

  /**
   * @param probe see {@link #probe}
   */
  StatementException(SqlError error, String probe) {
    this(error, probe, ErrorLocation.UNKNOWN);
  }

  /**
   * @param place where in the statement; in the message only after {@link #located}
   */
  public StatementException(SqlError error, String probe, ErrorLocation place) {
    super(error.message() + " [" + error.sqlState() + "]");
    this.error = error;
    this.probe = probe;
    this.place = place;
  }

  /**
   * The same with the place in its message, behind SQLite's own words.
   *
   * @param text what the client sent
   * @param statement the statement's index in it
   */
  public StatementException located(String text, int statement) {
    if (!place.isKnown() && place.meant().isEmpty()) {
      return this;
    }
    return locatedAt(text, StatementSplitter.startOf(text, statement));
  }

  /**
   * As {@link #located}.
   *
   * @param base where the statement begins in the text
   */
  public StatementException locatedAt(String text, int base) {
    String description = place.describe(text, base);
    return new StatementException(
        new SqlError(error.sqlState(), error.vendorCode(), error.message() + description), probe);
  }

  public StatementException(String sqlState, int vendorCode, String message) {
    this(new SqlError(sqlState, vendorCode, message));
  }

  /** Whether the text was given up before it was known what it is: later it may be right. */
  public boolean isGivenUp() {
    return error.sqlState().equals(Refusal.BUSY) || error.sqlState().equals(Refusal.CANCELLED);
  }

  public StatementException withoutProbe() {
    return new StatementException(error, null, place);
  }

  /** The same where the text is not the one that the client sent. */
  public StatementException withoutPlace() {
    return new StatementException(error, probe, new ErrorLocation(-1, -1, place.meant()));
  }

  public SqlError error() {
    return error;
  }

  /**
   * A query that fails with the same error as long as the schema lacks, or has, what the error
   * tells of. Null if the error has nothing to do with the schema, or is that of a statement after
   * a definition in the same text.
   */
  public String probe() {
    return probe;
  }
}
