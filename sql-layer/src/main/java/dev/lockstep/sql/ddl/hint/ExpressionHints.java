package dev.lockstep.sql.ddl.hint;

import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Removes PostgreSQL's collations, and warns of its clocks. Both may stand in any statement, so
 * they are found among the tokens, which spares a query a second parse.
 */
final class ExpressionHints {

  private static final Pattern WORDS = Pattern.compile("(?i)COLLATE|_timestamp\\s*\\(\\)");
  private static final Pattern CANDIDATES = Pattern.compile("(?i)COLLATE|_timestamp");

  /** The collations that sort by code point. */
  private static final Set<String> BINARY = Set.of("c", "posix", "ucs_basic", "c.utf8", "c.utf-8");

  private static final String CLOCKS =
      "clock_timestamp() and statement_timestamp() give the start of the transaction, as now()"
          + " does";

  private ExpressionHints() {}

  static boolean mayBeIn(String sql) {
    return WORDS.matcher(sql).find();
  }

  static Hints of(String sql) {
    if (!CANDIDATES.matcher(sql).find()) {
      return new Hints(sql, List.of());
    }
    Words words = Words.of(sql);
    EditedText text = new EditedText(sql);
    List<String> warnings = new ArrayList<>();
    boolean isDefinition = words.isOneOf(0, "CREATE", "ALTER");
    for (int i = 1; i < words.size(); i++) {
      if (!words.are(i, "COLLATE")) {
        continue;
      }
      int last = words.afterName(i + 1) - 1;
      String name = SqlNames.lower(words.unquoted(last));
      Span clause = new Span(words.tokens().get(i).start(), words.tokens().get(last).end());
      if (BINARY.contains(name) && !isDefinition) {
        text.replace(clause, "COLLATE BINARY");
      } else if (BINARY.contains(name) || name.equals("default")) {
        DefinitionHints.cut(clause, words, text);
        warnings.add(
            "COLLATE \"" + words.unquoted(last) + "\" is ignored: texts sort by code point");
      }
    }
    if (IntStream.range(0, words.size()).anyMatch(i -> isClock(words, i))) {
      warnings.add(CLOCKS);
    }
    return new Hints(text.current(), warnings.stream().distinct().toList());
  }

  private static boolean isClock(Words words, int index) {
    return words.isOneOf(index, "CLOCK_TIMESTAMP", "STATEMENT_TIMESTAMP")
        && words.isSymbol(index + 1, '(');
  }
}
