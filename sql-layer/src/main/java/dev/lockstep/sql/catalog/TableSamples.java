package dev.lockstep.sql.catalog;

import dev.lockstep.sql.runtime.failure.SqlErrors;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * Estimates from a sample of a table's rows. Unlike all else in a {@link Catalog}, they depend on
 * when they were asked for. Reads fail with an {@link UncheckedSqlException}.
 */
public final class TableSamples {
  private static final int SAMPLE_ROWS = 1_000;

  /** The variants of one statement ask the same questions. */
  private static final int ANSWERS_MAX = 256;

  /** Multiples of the golden ratio spread evenly over the rowids, and follow no period in them. */
  private static final String SAMPLED =
      """
      _rowid_ IN (
        WITH RECURSIVE lockstep_probe(i) AS (
          SELECT 0 UNION ALL SELECT i + 1 FROM lockstep_probe LIMIT %2$d),
        lockstep_ends(low, high) AS MATERIALIZED (
          SELECT (SELECT min(_rowid_) FROM %1$s) - 1.0, (SELECT max(_rowid_) FROM %1$s))
        SELECT (SELECT _rowid_ FROM %1$s
                WHERE _rowid_ > lockstep_ends.low + (lockstep_ends.high - lockstep_ends.low)
                  * (lockstep_probe.i * 618033989 %% 1000000000 / 1e9)
                ORDER BY _rowid_ LIMIT 1)
        FROM lockstep_probe, lockstep_ends)\
      """;

  private final Connection connection;
  private final Map<String, OptionalDouble> answers = new LinkedHashMap<>();

  TableSamples(Connection connection) {
    this.connection = connection;
  }

  /** Returns the size of a table by the planner's statistics, or 0 if it has none. */
  public double rowsByStatistics(String table) {
    return ask("SELECT max(CAST(stat AS INTEGER)) FROM main.sqlite_stat1 WHERE " + isOf(table))
        .orElse(0);
  }

  /** Returns the size of a table. The statistics give none under a thousand rows. */
  public double rowsOf(String table) {
    String span = "SELECT (SELECT max(_rowid_) FROM %1$s) + 1.0 - (SELECT min(_rowid_) FROM %1$s)";
    return Math.min(rowsByStatistics(table), ask(span.formatted(qualified(table))).orElse(0));
  }

  /** Returns the rows for each value of a column, if an index with statistics begins with it. */
  public OptionalDouble rowsPerKey(String table, String column) {
    return ask(
        ("SELECT min(CAST(substr(stat, instr(stat, ' ')) AS INTEGER))"
                + " FROM main.sqlite_stat1, pragma_index_info(idx) WHERE %s AND seqno = 0"
                + " AND name = %s COLLATE NOCASE")
            .formatted(isOf(table), Words.string(column)));
  }

  private static String isOf(String table) {
    return "tbl = " + Words.string(table) + " COLLATE NOCASE";
  }

  /**
   * Returns the share of rows that pass a condition, but at least that of half a sampled row. It is
   * empty if the table is, or if the condition fails for a row.
   */
  public OptionalDouble shareOf(String table, String alias, String condition) {
    return ask(
        "SELECT max(total(1) FILTER (WHERE %s), 0.5) / count(*) FROM %s AS %s WHERE %s"
            .formatted(condition, qualified(table), SqlNames.quoted(alias), sampled(table)));
  }

  /** Returns the share of rows that hold the same value in a column as a random row does. */
  public OptionalDouble shareOfOneValue(String table, String column) {
    return ask(
        ("SELECT max(total(n * (n - 1)) FILTER (WHERE known), 1.0) / (sum(n) * (sum(n) - 1)) FROM"
                + " (SELECT count(*) AS n, %1$s IS NOT NULL AS known FROM %2$s WHERE %3$s"
                + " GROUP BY %1$s)")
            .formatted(
                SqlNames.quoted(table) + "." + SqlNames.quoted(column),
                qualified(table),
                sampled(table)));
  }

  private static String sampled(String table) {
    return SAMPLED.formatted(qualified(table), SAMPLE_ROWS);
  }

  private static String qualified(String table) {
    return "main." + SqlNames.quoted(table);
  }

  private OptionalDouble ask(String query) {
    OptionalDouble answer = answers.computeIfAbsent(query, this::run);
    if (answers.size() > ANSWERS_MAX) {
      answers.remove(answers.keySet().iterator().next());
    }
    return answer;
  }

  private OptionalDouble run(String query) {
    try (PreparedStatement statement = connection.prepareStatement(query);
        ResultSet row = statement.executeQuery()) {
      return row.next() && row.getObject(1) instanceof Number number
          ? OptionalDouble.of(number.doubleValue())
          : OptionalDouble.empty();
    } catch (SQLException e) {
      if (SqlErrors.classify(e).isStatementError()) {
        return OptionalDouble.empty();
      }
      throw new UncheckedSqlException(e);
    }
  }
}
