package dev.lockstep.sql.ddl.hint;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.StatementBuilder;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.HintedStatement;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.Utility;
import dev.lockstep.sql.syntax.text.StatementKind;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The first stage of the standard mode. No later stage and no written text has hints.
 *
 * @param remainder the statement without its hints; empty if it was nothing but a hint
 * @param tree that of the remainder, or null if this stage has not parsed it
 * @param warnings what happens instead
 */
public record Hints(String remainder, StatementTree tree, List<String> warnings) {

  private static final Pattern VERBS =
      Pattern.compile(
          "(?i)CREATE|ALTER|DROP|COMMENT|GRANT|SET|RESET|SHOW|LOCK|CLUSTER|ANALY[SZ]E|VACUUM|REINDEX"
              + "|SELECT\\s+(pg_catalog\\.)?set_config");

  private static final Pattern DEFINITION = Pattern.compile("(?i)CREATE|ALTER|DROP");

  /**
   * The text that runs in place of a skipped statement. SQLite ignores an unknown pragma. Unlike a
   * query, it has no result set.
   */
  public static final String NO_EFFECT = "PRAGMA no_effect";

  /** The warning for CONCURRENTLY. A leader that builds the index in steps leaves it out. */
  public static final String NOT_CONCURRENT =
      "CONCURRENTLY is ignored: other writes wait until the statement has finished";

  private static final AnalyzedStatement NOTHING =
      new StatementBuilder(NO_EFFECT, StatementKind.PRAGMA_READ).build();

  /** Translates a definition without carrying it out. */
  public interface Trial {
    List<AnalyzedStatement> translate(String definition) throws StatementException, SQLException;
  }

  /** Creates the result for a text that has not been parsed. */
  public Hints(String remainder, List<String> warnings) {
    this(remainder, null, warnings);
  }

  /** A quick test that spares ordinary statements this stage. */
  public static boolean mayBeIn(String sql) {
    return VERBS.matcher(sql).lookingAt() || ExpressionHints.mayBeIn(sql);
  }

  /**
   * Separates a statement from its hints.
   *
   * @throws StatementException if a hint names a missing table, or a setting would change results
   */
  public static Hints of(String sql, Catalog catalog, Trial trial)
      throws StatementException, SQLException {
    Hints first = ExpressionHints.of(sql);
    if (!VERBS.matcher(sql).lookingAt()) {
      return first;
    }
    try {
      Hints second = parsed(first.remainder, catalog, trial);
      return new Hints(
          second.remainder,
          second.tree,
          Stream.concat(first.warnings.stream(), second.warnings.stream()).distinct().toList());
    } catch (StatementException e) {
      throw e.tracedBack(first.remainder, sql);
    }
  }

  private static Hints parsed(String sql, Catalog catalog, Trial trial)
      throws StatementException, SQLException {
    SqlParser parser = new SqlParser(sql, Dialect.EXTENDED);
    Utility utility = parser.parseUtility();
    if (utility != null) {
      return new Utilities(sql, catalog).translate(utility);
    } else if (!DEFINITION.matcher(sql).lookingAt()) {
      return new Hints(sql, List.of());
    }
    HintedStatement definition = parser.parseWithHints().orRespelled();
    return definition.hints().isEmpty()
        ? new Hints(sql, definition.tree(), List.of())
        : new DefinitionHints(definition, catalog, trial).remove();
  }

  /** Returns the result for a statement that leaves nothing to run. */
  static Hints skip(String warning) {
    return new Hints("", List.of(warning));
  }

  /** Adds the warnings to the translation of the remainder, which may be empty. */
  public List<AnalyzedStatement> addedTo(List<AnalyzedStatement> translation) {
    List<AnalyzedStatement> all =
        new ArrayList<>(translation.isEmpty() ? List.of(NOTHING) : translation);
    if (!warnings.isEmpty()) {
      AnalyzedStatement first = all.get(0);
      first = warnings.contains(Utilities.LOCK) ? first.withSharedLock(null) : first;
      all.set(0, first.withMode(first.mode().withWarnings(warnings), first.columns()));
    }
    return all;
  }
}
