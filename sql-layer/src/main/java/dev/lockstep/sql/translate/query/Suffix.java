package dev.lockstep.sql.translate.query;

import dev.lockstep.sql.catalog.SchemaReader;
import dev.lockstep.sql.error.UntranslatableException;
import dev.lockstep.sql.text.Words;
import dev.lockstep.sql.types.NumberedText;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Translates the ON CONFLICT and RETURNING clauses of an INSERT, UPDATE or DELETE. Calcite cannot
 * parse these clauses, so their contents are translated separately.
 */
public final class Suffix {
  private Suffix() {}

  /**
   * Returns the index of the first ON CONFLICT or RETURNING clause, or the token count if there is
   * none.
   */
  public static int begin(Words words) {
    boolean changes =
        IntStream.range(0, words.size())
            .anyMatch(i -> words.isOneOf(i, "INSERT", "UPDATE", "DELETE"));
    return changes ? nextClause(words, 1) : words.size();
  }

  private static int nextClause(Words words, int from) {
    int at = from;
    while (at < words.size() && !words.are(at, "RETURNING") && !words.are(at, "ON", "CONFLICT")) {
      at = words.isSymbol(at, '(') ? words.close(at) + 1 : at + 1;
    }
    return Math.min(at, words.size());
  }

  /**
   * Numbers the statement's parameters explicitly, so that its clauses can be translated
   * separately.
   */
  public static Words numbered(Words words) {
    return Words.of(NumberedText.of(words.sql(), words.tokens()).text());
  }

  /**
   * Translates the ON CONFLICT and RETURNING clauses, which start at token {@code first}, to
   * SQLite's dialect.
   */
  public static String translate(Words words, int first, SchemaReader schema)
      throws UntranslatableException, SQLException {
    List<String> clauses = new ArrayList<>();
    for (int begin = first; begin < words.size(); ) {
      int end = nextClause(words, begin + 1);
      int keyword = begin;
      while (keyword < end && !words.isOneOf(keyword, "RETURNING", "SET")) {
        keyword++;
      }
      if (keyword == end) {
        clauses.add(words.text(begin, end));
      } else {
        String frame = keyword == begin ? "SELECT" : "UPDATE lockstep_row SET";
        clauses.add(words.text(begin, keyword + 1));
        clauses.add(QueryTranslation.fragment(frame, words.text(keyword + 1, end), schema));
      }
      begin = end;
    }
    return String.join(" ", clauses);
  }
}
