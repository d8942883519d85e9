package dev.lockstep.sql.pipeline.statement;

import dev.lockstep.sql.runtime.error.SqlError;
import java.util.List;
import java.util.Objects;

/**
 * The result of EXPLAIN LOCKSTEP.
 *
 * @param typed the explained statement as the client wrote it
 * @param statement its analysis, or null if it is invalid or refused
 * @param refusal the error, or null if the statement is accepted
 * @param reads the tables read, including through views, triggers and foreign keys
 * @param writes the tables written
 * @param cost what a definition does to the stored rows; empty for other statements
 */
public record Explanation(
    String typed,
    AnalyzedStatement statement,
    SqlError refusal,
    List<String> reads,
    List<String> writes,
    String cost) {
  public Explanation {
    Objects.requireNonNull(typed, "typed");
    if ((statement == null) == (refusal == null)) {
      throw new IllegalArgumentException("neither right nor wrong, or both: " + typed);
    }
    reads = List.copyOf(reads);
    writes = List.copyOf(writes);
  }
}
