package dev.lockstep.sql.runtime.inverted;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * An inverted index, read from the empty index that declares it to SQLite. That index follows
 * renames, drops and rebuilds like any other, and needs no function of Lockstep:
 *
 * <pre>CREATE INDEX i ON t (CASE WHEN 'gin: jsonb' IS NOT NULL THEN doc END) WHERE 0 = 1</pre>
 *
 * <p>The entries are in an internal table, the {@linkplain #postings postings}.
 *
 * @param keys those that have terms; at least one
 */
public record InvertedIndex(String name, String table, List<Key> keys) {
  /** A text that each declaration contains. */
  public static final String MARK = "'gin: ";

  private static final int KEY_HEAD_TOKENS = 7;

  /** An indexed column or expression. */
  public record Key(TermKind kind, String sql) {
    /** Returns the key as the declaration has it. */
    public String declared() {
      return "CASE WHEN %s IS NOT NULL THEN %s END"
          .formatted(Words.string(MARK.substring(1) + kind.name()), sql);
    }
  }

  /** Returns null unless the SQL is the CREATE INDEX that declares an inverted index. */
  public static InvertedIndex of(String sql) {
    if (!sql.contains(MARK)) {
      return null;
    }
    Words words = Words.of(sql);
    int on = IntStream.range(0, words.size()).filter(i -> words.are(i, "ON")).min().orElse(0);
    int close = words.close(on + 2);
    if (!words.are(0, "CREATE", "INDEX")
        || !words.isSymbol(on + 2, '(')
        || !words.text(close + 1, Math.min(close + 5, words.size())).equals("WHERE 0 = 1")) {
      return null;
    }
    List<Key> keys = new ArrayList<>();
    for (Words.Range item : words.items(on + 3, close)) {
      int first = item.begin();
      if (words.are(first, "CASE", "WHEN")
          && words.is(first + 2, SqlToken.Type.STRING)
          && words.text(first + 2, first + 3).startsWith(MARK)
          && words.are(first + 3, "IS", "NOT", "NULL", "THEN")
          && words.are(item.end() - 1, "END")) {
        keys.add(
            new Key(
                new TermKind(words.unquoted(first + 2).substring(MARK.length() - 1)),
                words.text(first + KEY_HEAD_TOKENS, item.end() - 1)));
      }
    }
    return keys.isEmpty()
        ? null
        : new InvertedIndex(words.unquoted(on - 1), words.unquoted(on + 1), List.copyOf(keys));
  }

  /**
   * Returns the name of the table that has a row for each term of each indexed row. The name is a
   * hash of all that decides those rows, so no statement can search the terms of another
   * definition.
   */
  public String postings() {
    byte[] identity = (SqlNames.lower(table) + "\0" + terms()).getBytes(UTF_8);
    return InternalTables.POSTINGS_PREFIX
        + UUID.nameUUIDFromBytes(identity).toString().replace("-", "");
  }

  /** Whether a key may read the column. */
  public boolean reads(String column) {
    return keys.stream()
        .anyMatch(key ->
            SqlTokens.of(key.sql()).stream()
                .anyMatch(
                    token -> token.isName() && SqlNames.same(column, token.unquoted(key.sql()))));
  }

  /** Returns the SQL for the terms of a row of the table, as a JSON array. */
  public String terms() {
    StringJoiner call = new StringJoiner(", ", TermFamily.OF_ROW + "(", ")");
    keys.forEach(key -> call.add(Words.string(key.kind().name())).add(key.sql()));
    return call.toString();
  }
}
