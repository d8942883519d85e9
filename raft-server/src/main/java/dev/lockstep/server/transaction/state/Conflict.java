package dev.lockstep.server.transaction.state;

import dev.lockstep.sql.facts.rows.KeyRange;
import java.util.List;
import java.util.Objects;

/**
 * The statement because of which a transaction got a serialization failure.
 *
 * @param sql the text that the client sent, or null if it is unknown
 * @param tables the tables on which the statement's result depends; empty if they are unknown
 */
public record Conflict(String sql, List<String> tables, Remedy remedy) {
  /** What would avoid such conflicts. A retry is always possible. */
  public enum Remedy {
    RETRY,
    /** The statement is a query that could lock its rows. */
    FOR_UPDATE,
    /** The same, and it precedes all writes and locks, so READ COMMITTED would not repeat it. */
    READ_COMMITTED
  }

  public Conflict {
    tables = List.copyOf(tables);
  }

  public static Conflict of(String sql, List<KeyRange> reads, Remedy remedy) {
    return new Conflict(
        sql,
        reads.stream().map(KeyRange::table).filter(Objects::nonNull).distinct().toList(),
        remedy);
  }
}
