package dev.lockstep.sql.ddl.temporary;

import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Resolves the names that are qualified with {@code temp} or {@code pg_temp}. */
final class Qualifiers {
  private Qualifiers() {}

  /** Whether the token is the temporary schema in a qualified name, or an alias spelled alike. */
  static boolean isTemporary(Words words, int at) {
    return words.afterName(at) == at + 3
        && (at == 0 || !words.isSymbol(at - 1, '.'))
        && (SqlNames.same(words.unquoted(at), "temp")
            || SqlNames.same(words.unquoted(at), "pg_temp"));
  }

  static boolean areIn(Words words) {
    return IntStream.range(0, words.size()).anyMatch(i -> isTemporary(words, i));
  }

  /**
   * Returns the statement with the temporary objects named as ordinary ones.
   *
   * @param temporary the lower-case names of the temporary objects, including indexes
   */
  static String resolve(Words words, Set<String> temporary) {
    Map<Integer, String> edits = new HashMap<>();
    for (int i = 1; i < words.size(); i++) {
      if (!isTemporary(words, i)) {
        continue;
      }
      if (temporary.contains(SqlNames.lower(words.unquoted(i + 2)))
          || isNewIndex(words, i, temporary)) {
        // SQLite takes no schema after these words. Elsewhere, the schema tells the table from a
        // common table of the same name.
        boolean bare = words.isOneOf(i - 1, "ON", "REFERENCES");
        int width = words.text(i, i + 1).length();
        edits.put(i, bare ? " ".repeat(width) : " ".repeat(width - 4) + "main");
        edits.put(i + 1, bare ? " " : ".");
      } else if (words.isOneOf(0, "DROP", "TRUNCATE")
          || (words.are(0, "ALTER") && words.isOneOf(i - 1, "TABLE", "EXISTS", "ONLY"))
          || SqlNames.same(words.unquoted(i), "pg_temp")) {
        // No later stage can take this name for that of a permanent table.
        edits.put(i, SqlNames.quoted(words.unquoted(i) + "." + words.unquoted(i + 2)));
        edits.put(i + 1, "");
        edits.put(i + 2, "");
      }
    }
    return words.replaceEach(edits::get);
  }

  private static boolean isNewIndex(Words words, int at, Set<String> temporary) {
    return words.are(0, "CREATE")
        && words.isOneOf(at - 1, "INDEX", "EXISTS")
        && words.are(at + 3, "ON")
        && temporary.contains(SqlNames.lower(words.unquoted(words.afterName(at + 4) - 1)));
  }
}
