package dev.lockstep.jdbc;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.metadata.DriverSqlToken;
import dev.lockstep.jdbc.result.LockstepResultSet;
import dev.lockstep.jdbc.result.RowStream;
import dev.lockstep.jdbc.text.SqlText;
import dev.lockstep.protocol.Fingerprint;
import dev.lockstep.protocol.RowsDigest;
import dev.lockstep.protocol.StatementResult;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;

/**
 * A query that delivers its whole result, of up to 1 MiB, whenever the result has changed. A live
 * query may skip intermediate results; a {@link ChangeFeed} skips nothing. A query that selects
 * {@code now()} or {@code random()} never waits, because each result differs.
 *
 * <pre>{@code
 * LiveQuery open = LiveQuery.open(connection, "SELECT count(*) FROM job WHERE state = ?", "new");
 * ResultSet rows = open.next(Duration.ofSeconds(30)); // null if unchanged
 * }</pre>
 *
 * <p>The connection is busy while {@link #next} waits. An interrupt ends the wait with SQLSTATE
 * 57014. Not thread-safe, except for {@link #close}.
 */
public final class LiveQuery implements AutoCloseable {
  private final LongPoll poll;
  private final int parameterCount;
  private String fingerprint;

  private LiveQuery(LongPoll poll, int parameterCount) {
    this.poll = poll;
    this.parameterCount = parameterCount;
  }

  /**
   * Prepares a live query. The first call of {@link #next} reports errors in the SQL.
   *
   * @param connection a connection in autocommit mode, which may come from a pool
   * @param sql one query, without a WAIT clause
   * @param parameters one for each parameter, as for {@link PreparedStatement#setObject(int,
   *     Object)}
   */
  public static LiveQuery open(Connection connection, String sql, Object... parameters)
      throws SQLException {
    if (sql == null) {
      throw DriverSqlState.INVALID_ARGUMENT.exception("the query's text is null");
    }
    int count = SqlText.countParameters(sql);
    if (count != parameters.length) {
      throw DriverSqlState.PARAMETER_MISSING.exception(
          "the query has " + count + " parameters, but " + parameters.length + " were given");
    }
    LongPoll poll =
        new LongPoll(connection, withoutTail(sql) + " WAIT ? MILLISECONDS FOR CHANGE FROM ?");
    try {
      for (int i = 0; i < count; i++) {
        poll.statement().setObject(i + 1, parameters[i]);
      }
      return new LiveQuery(poll, count);
    } catch (SQLException | RuntimeException e) {
      poll.close();
      throw e;
    }
  }

  /** Removes the semicolons and comments at the end of a query. */
  private static String withoutTail(String sql) {
    int end = 0;
    for (DriverSqlToken token : DriverSqlToken.of(sql)) {
      if (!token.is(";")) {
        end = token.end();
      }
    }
    return sql.substring(0, end);
  }

  /**
   * Waits until the query's result differs from the result returned last. The first call returns
   * the current result without waiting.
   *
   * @return the new result, valid until the next call; null if nothing changed within {@code wait}
   * @throws SQLException 54000 if the result exceeds 1 MiB
   */
  public ResultSet next(Duration wait) throws SQLException {
    return poll.run(wait, this::changedResult);
  }

  /** Like {@link #next}, but returns the values as SQLite stores them. */
  public RawResult nextRaw(Duration wait) throws SQLException {
    ResultSet result = next(wait);
    if (result == null) {
      return null;
    }
    LockstepResultSet own = result.unwrap(LockstepResultSet.class);
    RowStream rows = own.rows();
    return new RawResult(
        own.ownStatement().lockstepConnection(),
        StatementResult.ofRows(
            new StatementResult.RowSet(false, rows.columns(), rows.firstBatch(), 0)),
        rows,
        "");
  }

  private ResultSet changedResult(long waitMillis) throws SQLException {
    PreparedStatement statement = poll.statement();
    statement.setLong(parameterCount + 1, waitMillis);
    statement.setString(parameterCount + 2, fingerprint);
    ResultSet result = statement.executeQuery();
    // Hashing the first batch covers all rows, because a node always sends the result of a WAIT FOR
    // CHANGE query as a single batch.
    String found =
        RowsDigest.of(result.unwrap(LockstepResultSet.class).rows.firstBatch()).toString();
    if (found.equals(fingerprint)) {
      result.close();
      return null;
    }
    fingerprint = found;
    return result;
  }

  /**
   * Returns a hash of the most recent result as 32 hexadecimal digits, or null if there has been no
   * result yet.
   */
  public String fingerprint() {
    return fingerprint;
  }

  /**
   * Resumes an earlier live query, which may have run on another node. Pass the last {@link
   * #fingerprint()} (result hash) of that query. {@link #next} then waits until the result has a
   * different hash.
   *
   * @throws SQLException 22023 if the argument is not a valid fingerprint
   */
  public void resumeFrom(String lastFingerprint) throws SQLException {
    Fingerprint parsed = Fingerprint.parse(lastFingerprint);
    if (parsed == null) {
      throw DriverSqlState.INVALID_ARGUMENT.exception("a fingerprint has 32 hexadecimal digits");
    }
    fingerprint = parsed.toString();
  }

  /**
   * Closes the query, but not its connection. A running {@link #next} fails with SQLSTATE 57014
   * (cancelled).
   */
  @Override
  public void close() throws SQLException {
    poll.close();
  }
}
