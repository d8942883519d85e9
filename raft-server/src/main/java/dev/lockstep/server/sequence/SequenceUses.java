package dev.lockstep.server.sequence;

import dev.lockstep.sql.facts.rows.RowAccesses;
import dev.lockstep.sql.facts.rows.StatementRanges;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Detects SQL that may read or change a sequence directly, through the table that stores the
 * sequence, instead of calling {@code nextval()}. The methods return predicates over lower-case
 * table names. They may block, and are thread-safe.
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
    if (RoutineProgram.isProgram(sql)) {
      StatementRanges ranges = analyzer.ranges(sql);
      return ranges.isOpaque() ? named(sql)::contains : ranges::touches;
    }
    return sql.length() > RowAccesses.CHARACTERS_MAX ? named(sql)::contains : ofText(sql);
  }

  /**
   * Returns a predicate that tells, for a table name, whether the given SQL may access that table.
   * {@code NEXT VALUE FOR} does not count as an access to the sequence's table.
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
   * Guesses which tables the SQL uses, in order to tell whether it accesses a table that stores a
   * sequence. Collects only the names after FROM, JOIN, UPDATE or INTO, because a column often has
   * the same name as its sequence. If the guess misses a sequence's table, the result can be a
   * serialization failure or a gap in the sequence.
   */
  private static Set<String> named(String sql) {
    Set<String> tables = new HashSet<>();
    if (RoutineProgram.isProgram(sql)) {
      RoutineProgram.textsIn(sql).forEach(text -> tables.addAll(named(text)));
      return tables;
    }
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
