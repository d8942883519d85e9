package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds the schema's second name where {@link DefaultSchema} sees no prefix: after {@code IN
 * SCHEMA}, in a text that names an object, and in the body of a routine. Later stages read these
 * places, and know only {@code public}.
 */
record SchemaMentions(Words words, String schema) {
  private static final Set<String> LOOKUPS =
      Set.of("nextval", "currval", "setval", "pg_get_serial_sequence", "to_regclass", "to_regtype");

  /** Returns the token at an index with {@code public} as its schema, or null if it stays. */
  String respelled(int index) {
    SqlToken token = words.tokens().get(index);
    if (token.isName()) {
      return isSchema(index) && (follows(index, "IN", "SCHEMA") || follows(index, "ON", "SCHEMA"))
          ? "public"
          : null;
    } else if (words.sql().charAt(token.start()) != '\'') {
      return null;
    }
    String text = words.unquoted(index);
    boolean isBody = isBody(index);
    if (!(isBody || namesObject(index)) || !SqlNames.lower(text).contains(SqlNames.lower(schema))) {
      return null;
    }
    return Words.string(
        new SchemaMentions(new Words(text, ClientTokens.of(text)), schema).withPublic(isBody));
  }

  private boolean isBody(int index) {
    return words.are(0, "DO")
        || (words.are(0, "CREATE")
            && follows(index, "AS")
            && IntStream.of(1, 3)
                .anyMatch(i -> words.are(i, "FUNCTION") || words.are(i, "PROCEDURE")));
  }

  private boolean namesObject(int index) {
    boolean isArgument =
        index > 1
            && words.isSymbol(index - 1, '(')
            && LOOKUPS.contains(SqlNames.lower(words.unquoted(index - 2)));
    return isArgument
        || (words.isSymbol(index + 1, ':')
            && (words.are(index + 3, "REGCLASS") || words.are(index + 3, "REGTYPE")));
  }

  /** In a body that also has a table or variable of this name, only certain prefixes change. */
  private String withPublic(boolean isBody) {
    boolean isHidden =
        isBody
            && IntStream.range(0, words.size())
                .anyMatch(i -> isSchema(i) && !words.isSymbol(i + 1, '.'));
    return words.replaceEach(
        i -> isPrefix(i) && (!isHidden || isCertainPrefix(i)) ? "public" : respelled(i));
  }

  private boolean isSchema(int index) {
    return words.tokens().get(index).isName() && SqlNames.same(words.unquoted(index), schema);
  }

  private boolean isPrefix(int index) {
    return isSchema(index)
        && words.afterName(index) == index + 3
        && (index == 0 || !words.isSymbol(index - 1, '.'));
  }

  private boolean isCertainPrefix(int index) {
    boolean isOperand =
        follows(index, "DISTINCT", "FROM") || (index > 2 && words.isSymbol(index - 3, '('));
    return words.isSymbol(index + 3, '(')
        || words.isSymbol(index + 3, '.')
        || words.are(index + 4, "ROWTYPE")
        || (follows(index, "FROM") && (!isOperand || follows(index, "SELECT", "FROM")))
        || follows(index, "JOIN")
        || follows(index, "UPDATE")
        || follows(index, "TABLE")
        || follows(index, "INSERT", "INTO");
  }

  private boolean follows(int index, String... keywords) {
    return index >= keywords.length && words.are(index - keywords.length, keywords);
  }
}
