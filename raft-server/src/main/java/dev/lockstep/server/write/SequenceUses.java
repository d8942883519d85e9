package dev.lockstep.server.write;

import dev.lockstep.sql.analysis.StatementAnalyzer;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.rows.RowAccesses;
import dev.lockstep.sql.rows.StatementRanges;
import dev.lockstep.sql.statement.AnalyzedStatement;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.SqlTokens;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Determines which sequence tables an SQL string may read or change, other than through {@code
 * nextval()}. The returned predicates expect lower-case names. Blocks; thread-safe.
 */
public final class SequenceUses {
  private static final Set<String> BEFORE_TABLE = Set.of("from", "join", "update", "into");

  private final StatementAnalyzer analyzer;

  public SequenceUses(StatementAnalyzer analyzer) {
    this.analyzer = analyzer;
  }

  /**
   * Returns a predicate that accepts the names of the tables that a transaction's statement may
   * access. Very long SQL is only scanned for table names, instead of being analyzed.
   */
  public Predicate<String> ofStep(String sql) throws SQLException {
    return sql.length() > RowAccesses.CHARACTERS_MAX ? named(sql)::contains : ofText(sql);
  }

  /**
   * Returns a predicate that accepts the names of the tables that a client's SQL may access, other
   * than through {@code NEXT VALUE FOR}.
   */
  public Predicate<String> ofText(String text) throws SQLException {
    try {
      Set<String> named = new HashSet<>();
      Set<StatementRanges> known = new HashSet<>();
      for (AnalyzedStatement statement : analyzer.analyze(text).statements()) {
        StatementRanges ranges = analyzer.ranges(statement.sql());
        if (!ranges.isOpaque()) {
          known.add(ranges);
        } else {
          named.addAll(named(statement.sql()));
        }
      }
      return table ->
          named.contains(table) || known.stream().anyMatch(ranges -> ranges.touches(table));
    } catch (StatementException e) {
      return named(text)::contains;
    }
  }

  /**
   * Guesses the tables that the SQL uses, by collecting the names after FROM, JOIN, UPDATE or INTO.
   * Other names are ignored, because a column is often named like its sequence. Overlooking a
   * sequence's table can cause a serialization failure or a gap in the sequence.
   */
  private static Set<String> named(String sql) {
    Set<String> tables = new HashSet<>();
    boolean expected = false;
    for (SqlToken token : SqlTokens.of(sql)) {
      String word = SqlNames.lower(token.unquoted(sql));
      if (expected && token.isName()) {
        tables.add(word);
      }
      expected =
          BEFORE_TABLE.contains(word) || expected && (word.equals("main") || word.equals("."));
    }
    return tables;
  }
}
