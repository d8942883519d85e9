package dev.lockstep.sql.ddl.hint;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.statement.AnalyzedStatement;
import dev.lockstep.sql.statement.StatementBuilder;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.StatementKind;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The first stage of the standard mode. It works on tokens, because a hint may hold syntax that the
 * parser lacks, as an index for text search does. No later stage and no written text has hints.
 *
 * @param remainder the statement without its hints; empty if it was nothing but a hint
 * @param warnings what happens instead
 */
public record Hints(String remainder, List<String> warnings) {
  private static final Pattern VERBS =
      Pattern.compile(
          "(?i)CREATE|ALTER|DROP|COMMENT|GRANT|SET|RESET|LOCK|CLUSTER|ANALY[SZ]E|VACUUM|REINDEX"
              + "|SELECT\\s+(pg_catalog\\.)?set_config");
  private static final Pattern WORDS = Pattern.compile("(?i)COLLATE|_timestamp\\s*\\(\\)");

  /** The collations that sort by code point. */
  private static final Set<String> BINARY = Set.of("c", "posix", "ucs_basic", "c.utf8", "c.utf-8");

  /** SQLite ignores an unknown pragma. Unlike a query, it has no result set. */
  private static final AnalyzedStatement NOTHING =
      new StatementBuilder("PRAGMA no_effect", StatementKind.PRAGMA_READ).build();

  /** A quick test that spares ordinary statements this stage. */
  public static boolean mayBeIn(String sql) {
    return VERBS.matcher(sql).lookingAt() || WORDS.matcher(sql).find();
  }

  /**
   * Separates a statement from its hints.
   *
   * @throws StatementException if a hint names a missing table, or a setting would change results
   */
  public static Hints of(String sql, Catalog catalog) throws StatementException, SQLException {
    Words words = Words.of(sql);
    HintedStatement statement = new HintedStatement(words, catalog);
    removeCollations(words, statement);
    warnOfClocks(words, statement);
    IndexHints.remove(statement);
    TableHints.remove(statement);
    ObjectHints.remove(statement);
    MaintenanceHints.remove(statement);
    SessionSettings.remove(statement);
    return statement.result();
  }

  private static void warnOfClocks(Words words, HintedStatement statement) {
    if (IntStream.range(0, words.size())
        .anyMatch(
            i ->
                words.isOneOf(i, "CLOCK_TIMESTAMP", "STATEMENT_TIMESTAMP")
                    && words.isSymbol(i + 1, '('))) {
      statement.warn(
          "clock_timestamp() and statement_timestamp() give the start of the transaction, as now()"
              + " does");
    }
  }

  private static void removeCollations(Words words, HintedStatement statement) {
    boolean definition = words.isOneOf(0, "CREATE", "ALTER");
    for (int i = 1; i < words.size(); i++) {
      if (words.are(i, "COLLATE")) {
        Outline clause = Outline.of(words, i, words.afterName(i + 1));
        String name = SqlNames.lower(clause.value());
        if (BINARY.contains(name) && !definition) {
          statement.replace(clause, "COLLATE BINARY");
        } else if (BINARY.contains(name) || name.equals("default")) {
          statement.remove(
              clause, "COLLATE \"" + clause.value() + "\" is ignored: texts sort by code point");
        }
      }
    }
  }

  /** Adds the warnings to the translation of the remainder, which may be empty. */
  public List<AnalyzedStatement> addedTo(List<AnalyzedStatement> translation) {
    List<AnalyzedStatement> all =
        new ArrayList<>(translation.isEmpty() ? List.of(NOTHING) : translation);
    if (!warnings.isEmpty()) {
      AnalyzedStatement first = all.get(0);
      first = warnings.contains(MaintenanceHints.LOCK) ? first.withSharedLock() : first;
      all.set(0, first.withMode(first.mode().withWarnings(warnings), first.columns()));
    }
    return all;
  }
}
