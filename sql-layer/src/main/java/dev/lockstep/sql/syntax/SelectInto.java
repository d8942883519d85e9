package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.Words;
import java.util.regex.Pattern;

/** Spells {@code SELECT … INTO name} as the CREATE TABLE … AS that it is. */
public final class SelectInto {
  private static final Pattern MENTION = Pattern.compile("(?is)(?:SELECT|WITH)\\b.*?INTO");

  private SelectInto() {}

  /** Returns any other statement unchanged. */
  public static String asDefinition(String sql) {
    if (!MENTION.matcher(sql).lookingAt()) {
      return sql;
    }
    Words words = new Words(sql, ClientTokens.of(sql));
    boolean isSelect = false;
    for (int i = 0; i < words.size(); i = words.isSymbol(i, '(') ? words.close(i) : i + 1) {
      isSelect |= words.are(i, "SELECT");
      if (isSelect
          && words.are(i, "INTO")
          && !words.are(i - 1, "AS")
          && !words.isSymbol(i - 1, '.')) {
        return definition(words, i);
      }
    }
    return sql;
  }

  private static String definition(Words words, int into) {
    boolean hasKind =
        words.isOneOf(into + 1, "TEMP", "TEMPORARY", "UNLOGGED") && !words.are(into + 2, "FROM");
    int table = into + (hasKind ? 2 : 1);
    int name = words.are(table, "TABLE") ? table + 1 : table;
    int end = words.afterName(name);
    return end == name
        ? words.sql()
        : "CREATE %sTABLE %s AS %s"
            .formatted(
                hasKind ? words.unquoted(into + 1) + " " : "",
                words.text(name, end),
                words.replace(new Words.Range(into, end), "").strip());
  }
}
