package dev.lockstep.sql.resolve;

import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.syntax.Respelling;
import dev.lockstep.sql.syntax.routine.RoutineText;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Prepares the qualified names for which the grammar has no place: those of functions, of types in
 * casts, and of tables that are named like keywords. {@code pg_catalog.} is removed. Any other
 * schema is joined with its name to one token, even {@code public}, so that the name stays
 * qualified.
 */
final class Prefixes {
  /** Leaves out operators such as + and =, whose precedence differs inside OPERATOR(…). */
  private static final Pattern OPERATOR =
      Pattern.compile("(?i)operator\\s*\\(pg_catalog\\.(\\|\\||!?~\\*?)\\)");

  private static final String[] BEFORE_TABLES = {
    "FROM", "JOIN", "INTO", "UPDATE", "TABLE", "VIEW", "EXISTS", "ONLY", "REFERENCES", "TRUNCATE"
  };

  private Prefixes() {}

  /** Whether a token is followed by a dot and a name, and is not itself the rest of a name. */
  static boolean isPrefix(Words words, int at) {
    return words.afterName(at) == at + 3 && (at == 0 || !words.isSymbol(at - 1, '.'));
  }

  /** Removes the schemas of built-in operators, functions and types. */
  static String withoutBuiltIn(String sql) {
    String plain = withPlainOperators(sql);
    Words words = new Words(plain, ClientTokens.of(plain));
    return words.replaceEach(
        i -> isBuiltIn(words, i) || (i > 0 && isBuiltIn(words, i - 1)) ? "" : null);
  }

  /** Replaces {@code OPERATOR(pg_catalog.||)} with {@code ||}. */
  private static String withPlainOperators(String sql) {
    Matcher operator = OPERATOR.matcher(sql);
    if (!operator.find()) {
      return sql;
    }
    Set<Integer> starts = new HashSet<>();
    ClientTokens.of(sql).forEach(token -> starts.add(token.start()));
    return operator.replaceAll(match -> starts.contains(match.start()) ? " $1 " : "$0");
  }

  private static boolean isBuiltIn(Words words, int at) {
    if (!isPrefix(words, at)) {
      return false;
    }
    boolean isCall = words.isSymbol(at + 3, '(');
    // The tables of PostgreSQL's catalog keep their schema.
    return switch (SqlNames.lower(words.unquoted(at))) {
      case "information_schema" -> isCall;
      case "pg_catalog" -> isCall || !SqlNames.lower(words.unquoted(at + 2)).startsWith("pg_");
      default -> false;
    };
  }

  static String joined(Words words, Namespace namespace) {
    Map<Integer, String> edits = new HashMap<>();
    for (int i = 0; i < words.size(); i++) {
      String schema = isPrefix(words, i) ? namespace.schema().schemaNamed(words.unquoted(i)) : null;
      if (schema != null && needsOneToken(words, i)) {
        String name = schema + QualifiedName.SEPARATOR + words.unquoted(i + 2);
        boolean isQuoted = !words.is(i + 2, SqlToken.Type.WORD);
        edits.put(
            i,
            isKeyword(words, i + 2)
                ? SqlNames.quoted(SqlNames.lower(name))
                : StatementNames.spelled(name, isQuoted));
        edits.put(i + 1, "");
        edits.put(i + 2, "");
      } else if (isCallOfKeyword(words, i, namespace)) {
        edits.putIfAbsent(i, SqlNames.quoted(SqlNames.lower(words.unquoted(i))));
      }
    }
    return words.replaceEach(edits::get);
  }

  private static boolean isCallOfKeyword(Words words, int at, Namespace namespace) {
    return words.isSymbol(at + 1, '(')
        && words.isOneOf(at, RoutineText.SQLITE_KEYWORDS.toArray(String[]::new))
        && !words.are(0, "ALTER")
        && !namespace.routinesAt(words, at).isEmpty();
  }

  private static boolean needsOneToken(Words words, int at) {
    return words.isSymbol(at + 3, '(')
        || (at > 1 && words.isSymbol(at - 1, ':') && words.isSymbol(at - 2, ':'))
        || (at > 0 && words.are(at - 1, "AS"))
        || (at > 0 && words.isOneOf(at - 1, BEFORE_TABLES) && isKeyword(words, at + 2));
  }

  private static boolean isKeyword(Words words, int at) {
    return words.is(at, SqlToken.Type.WORD) && Respelling.isReserved(words.unquoted(at));
  }
}
