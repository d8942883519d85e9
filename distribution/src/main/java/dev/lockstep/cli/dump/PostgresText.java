package dev.lockstep.cli.dump;

import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Prepares the expressions and queries of definitions for PostgreSQL. */
final class PostgresText {
  /** The functions that are common in schemas for SQLite, and that PostgreSQL lacks. */
  private static final Set<String> SQLITES_FUNCTIONS =
      Set.of(
          ("datetime group_concat hex ifnull iif instr json_extract json_group_array"
                  + " json_group_object json_valid julianday printf randomblob strftime total"
                  + " typeof unixepoch zeroblob")
              .split(" "));

  /**
   * SQLite's usual ways to write the present time, with the templates of {@code to_char} that give
   * the same texts. Flyway's history table needs the second: without it, no migration is recorded.
   */
  private static final Map<String, String> CLOCK_TEMPLATES =
      Map.of(
          "datetime('now')", "YYYY-MM-DD HH24:MI:SS",
          "strftime('%Y-%m-%d %H:%M:%f','now')", "YYYY-MM-DD HH24:MI:SS.MS");

  /** The names with capitals that PostgreSQL folds, because they were defined without quotes. */
  private final Set<String> foldedNames = new HashSet<>();

  private final Set<String> routines = new HashSet<>();

  PostgresText(DumpedSchema schema) throws SQLException {
    for (DumpedObject each : schema.all(Kind.TABLE, Kind.VIEW, Kind.INDEX)) {
      if (!each.postgresName().equals(each.name())) {
        foldedNames.add(each.name());
      }
      if (each.tree() instanceof Definition.CreateTable table) {
        table.columns().stream()
            .filter(column -> !folded(column.span().in(each.written())).equals(column.name()))
            .forEach(column -> foldedNames.add(column.name()));
      }
    }
    schema.all(Kind.ROUTINE).forEach(each -> routines.add(each.routineView().routineName()));
  }

  /** Returns the name with which a text begins: in lower case, unless it is in quotes. */
  static String folded(String sql) {
    Words words = Words.of(sql);
    return words.is(0, SqlToken.Type.WORD) ? SqlNames.lower(words.unquoted(0)) : words.unquoted(0);
  }

  /** Cuts a definition after its last token, since a comment would swallow the semicolon. */
  static String withoutLastComment(String sql) {
    Words words = Words.of(sql);
    return words.text(0, words.size());
  }

  /** Replaces SQLite's quotes, and comments that begin with two slashes. */
  String respelled(String sql) {
    String standard = ClientTokens.withStandardComments(sql);
    Words words = new Words(standard, ClientTokens.of(standard));
    return words.replaceEach(i -> {
      if (!words.is(i, SqlToken.Type.QUOTED) || words.text(i, i + 1).startsWith("\"")) {
        return null;
      }
      String name = words.unquoted(i);
      return SqlNames.quoted(foldedNames.contains(name) ? SqlNames.lower(name) : name);
    });
  }

  /** Like {@link #obstacleIn}. PostgreSQL's unaccent is not immutable, so no index can have it. */
  String obstacleInIndex(String keys) {
    Words words = new Words(keys, ClientTokens.of(keys));
    for (int i = 0; i < words.size(); i++) {
      if (SqlNames.same("unaccent", words.unquoted(i)) && words.isSymbol(i + 1, '(')) {
        return "unaccent()";
      }
    }
    return obstacleIn(keys);
  }

  /** Returns PostgreSQL's form of an expression that writes the present time, or null. */
  static String clockText(String expression) {
    Words words = Words.of(expression);
    int parentheses = words.isSymbol(0, '(') ? 1 : 0;
    String template =
        CLOCK_TEMPLATES.get(
            IntStream.range(parentheses, words.size() - parentheses)
                .mapToObj(i -> words.text(i, i + 1))
                .map(word -> word.startsWith("'") ? word : SqlNames.lower(word))
                .collect(Collectors.joining()));
    return template == null ? null : "to_char(now() AT TIME ZONE 'UTC', '" + template + "')";
  }

  /** Returns a function or collation in the text that PostgreSQL is known to lack, or null. */
  String obstacleIn(String sql) {
    Words words = new Words(sql, ClientTokens.of(sql));
    for (int i = 0; i < words.size(); i++) {
      String word = SqlNames.lower(words.unquoted(i));
      if (words.is(i, SqlToken.Type.WORD)
          && words.isSymbol(i + 1, '(')
          && (SQLITES_FUNCTIONS.contains(word) || word.startsWith("lockstep_"))
          && !routines.contains(word)) {
        return word + "()";
      } else if (i > 0 && words.are(i - 1, "COLLATE") && word.matches("nocase|rtrim|binary")) {
        return "COLLATE " + SqlNames.upper(word);
      }
    }
    return null;
  }
}
