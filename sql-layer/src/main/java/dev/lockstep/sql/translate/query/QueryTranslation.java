package dev.lockstep.sql.translate.query;

import dev.lockstep.sql.catalog.SchemaReader;
import dev.lockstep.sql.error.UntranslatableException;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.ServiceLoader;

/** Translates the queries of a statement that only Calcite can translate. */
public final class QueryTranslation {
  /** The query translator, or null if the class path has none. */
  private static final QueryTranslator QUERIES =
      ServiceLoader.load(QueryTranslator.class, QueryTranslation.class.getClassLoader())
          .findFirst()
          .orElse(null);

  private QueryTranslation() {}

  /**
   * Returns whether a translator for queries is on the class path. Without one, only DDL is
   * translated.
   */
  public static boolean hasQueries() {
    return QUERIES != null;
  }

  /** Whether brackets directly follow a value. The translation would take them for an alias. */
  private static boolean hasSubscript(Words words) {
    for (int i = 0; i < words.size(); i++) {
      SqlToken token = words.tokens().get(i);
      if ((token.isName() || words.isSymbol(i, ')'))
          && !words.isOneOf(i, "AS", "ARRAY", "SELECT", "FROM", "JOIN", "INTO")
          && words.sql().startsWith("[", token.end())
          && !words.sql().startsWith("[]", token.end())) {
        return true;
      }
    }
    return false;
  }

  private static String query(Words words, SchemaReader schema)
      throws UntranslatableException, SQLException {
    int begin = Prefix.end(words.sql(), words.tokens());
    int suffix = Suffix.begin(words);
    String body = words.sql().substring(begin, words.tokens().get(suffix - 1).end());
    String translated =
        UpdateFrom.begin(words) >= 0
            ? UpdateFrom.translate(Words.of(body), schema)
            : QUERIES.translate(body, schema);
    String head = words.sql().substring(0, begin) + (translated == null ? body : translated);
    if (suffix == words.size()) {
      return translated == null ? null : head;
    }
    String clauses = words.text(suffix, words.size());
    String newClauses =
        schema.compiles(head + " " + clauses) ? clauses : Suffix.translate(words, suffix, schema);
    return translated == null && newClauses.equals(clauses) ? null : head + " " + newClauses;
  }

  /**
   * Translates a fragment of a statement, or returns it unchanged if it is not standard SQL.
   *
   * @param frame a prefix, such as {@code SELECT}, that turns the fragment into a complete
   *     statement
   */
  public static String fragment(String frame, String part, SchemaReader schema)
      throws UntranslatableException, SQLException {
    String translated = hasQueries() ? QUERIES.translate(frame + " " + part, schema) : null;
    if (translated == null) {
      return part;
    }
    Words words = Words.of(translated);
    return words.text(Words.of(frame).size(), words.size());
  }

  /** Returns the statement in SQLite's dialect, or null if it is not standard SQL. */
  public static String translate(Words words, SchemaReader schema)
      throws UntranslatableException, SQLException {
    if (schema.convertsValues() && hasSubscript(words)) {
      throw new UntranslatableException("a subscript; for JSON, use -> or ->>");
    }
    boolean hasParts = Suffix.begin(words) < words.size() || UpdateFrom.begin(words) >= 0;
    return hasQueries() ? query(hasParts ? Suffix.numbered(words) : words, schema) : null;
  }
}
