package dev.lockstep.sql.ddl.source;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ExclusionIndex;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.GinDefinition;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Questions about written and stored SQL that need no schema. */
public final class SqlTexts {
  private SqlTexts() {}

  /** Returns null after a syntax error. */
  public static StatementTree tryParse(String sql, Dialect dialect) {
    try {
      return new SqlParser(sql, dialect).parseStatement();
    } catch (StatementException e) {
      return null;
    }
  }

  /**
   * Whether the SQL has casts or calls that the standard mode generates, as a copy of a stored form
   * does. They hold for certain column types only, so the SQL cannot be recompiled.
   */
  public static boolean hasGeneratedCode(String sql) {
    Words words = Words.of(sql);
    return IntStream.range(1, words.size())
        .filter(i -> words.is(i, SqlToken.Type.WORD))
        .filter(i -> words.are(i - 1, "AS") || words.isSymbol(i + 1, '('))
        .mapToObj(i -> SqlNames.lower(words.unquoted(i)))
        .filter(name -> !name.equals(GinDefinition.KEY))
        .anyMatch(name -> name.startsWith("lockstep_") && !ExclusionIndex.FUNCTIONS.contains(name));
  }

  /** Whether two texts differ only in their layout, and in the case and quotes of names. */
  public static boolean areAlike(String one, String other) {
    return tokens(one).equals(tokens(other));
  }

  /** Returns the tokens, with names in lower case and without quotes. */
  public static List<String> tokens(String sql) {
    return Words.of(sql).tokens().stream()
        .map(token ->
            token.isName()
                ? SqlNames.lower(token.unquoted(sql))
                : sql.substring(token.start(), token.end()))
        .toList();
  }

  /** Whether both dialects read a statement, and group its expressions alike. */
  public static boolean hasOneReading(String sql) {
    StatementTree sqlite = tryParse(sql, Dialect.SQLITE);
    StatementTree extended = tryParse(sql, Dialect.EXTENDED);
    return sqlite != null && extended != null && spansOf(sqlite).equals(spansOf(extended));
  }

  private static Set<Span> spansOf(StatementTree tree) {
    Set<Span> spans = new HashSet<>();
    new TreeWalker<RuntimeException>() {
      @Override
      public void expression(Expression node) {
        spans.add(node.span());
        super.expression(node);
      }
    }.statement(tree);
    return spans;
  }
}
