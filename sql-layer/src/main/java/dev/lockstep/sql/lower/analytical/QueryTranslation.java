package dev.lockstep.sql.lower.analytical;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.lower.analytical.QueryTranslator.Scope;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Translates the forms of queries and changes that SQLite lacks, wherever they stand in a
 * statement. Simple edits come first. What remains goes to the {@link QueryTranslator}, which is
 * Calcite.
 */
public final class QueryTranslation {
  private static final Logger LOG = LoggerFactory.getLogger(QueryTranslation.class);

  /** Bounds Calcite's time, which can grow quadratically. The tokens of expanded calls count. */
  private static final int TOKENS_MAX = 65_536;

  /** The query translator, or null if the class path has none. */
  private static final @Nullable QueryTranslator QUERIES =
      ServiceLoader.load(QueryTranslator.class, QueryTranslation.class.getClassLoader())
          .findFirst()
          .orElse(null);

  private QueryTranslation() {}

  /** Whether a translator for queries is on the class path. */
  public static boolean hasQueries() {
    return QUERIES != null;
  }

  /**
   * Respells what SQLite writes otherwise in a statement of the standard mode, before it is bound.
   */
  public static String respelled(ParsedStatement statement) throws StatementException {
    try {
      return Spellings.respell(statement, /* isStandard= */ true);
    } catch (UntranslatableException e) {
      throw e.asRefusal();
    }
  }

  /** Translates the analytical forms that remain in a lowered statement of the standard mode. */
  public static String translate(String lowered, Catalog schema)
      throws StatementException, SQLException {
    try {
      return translate(ParsedStatement.of(lowered, Dialect.LOWERED), schema);
    } catch (UntranslatableException e) {
      throw e.asRefusal();
    } catch (StatementException e) {
      throw e.withoutPlace();
    }
  }

  /** Like {@link #translate(String, Catalog)}, for an expression of a table's definition. */
  public static String translateExpression(String lowered, Catalog schema)
      throws StatementException, SQLException {
    String frame = "DELETE FROM x WHERE ";
    return translate(frame + lowered, schema).substring(frame.length());
  }

  private static String translate(ParsedStatement edited, Catalog schema)
      throws UntranslatableException, StatementException, SQLException {
    String form = AnalyticalForms.firstIn(edited.tree());
    if (form == null) {
      return edited.sql();
    } else if (!hasQueries()) {
      throw withoutModule(form);
    } else if (SqlTokens.of(edited.sql()).size() > TOKENS_MAX) {
      throw Refusal.of(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          form + " is translated only in statements of up to " + TOKENS_MAX + " tokens");
    }
    try {
      return byTranslator(edited, Scope.ANALYTICAL_FORMS, schema);
    } catch (StackOverflowError e) {
      throw Refusal.tooDeep();
    } catch (RuntimeException e) {
      // Calcite has no checked exception for a tree that makes no sense.
      LOG.debug("Calcite failed", e);
      throw new UntranslatableException("this use of " + form);
    }
  }

  /**
   * Translates a statement of SQLite's mode that SQLite has rejected, with its functions and casts.
   *
   * @return SQL in SQLite's dialect, or null if the statement is not standard SQL either
   */
  public static @Nullable String translateRejected(String sql, Catalog schema)
      throws UntranslatableException, SQLException {
    try {
      ParsedStatement statement = ParsedStatement.of(sql, Dialect.EXTENDED_SQLITE);
      if (hasQueries()) {
        return asFarAsNeeded(withSimpleEdits(statement, schema), schema);
      }
      String form = AnalyticalForms.firstIn(statement.tree());
      if (form != null) {
        throw withoutModule(form);
      }
    } catch (StatementException e) {
      if (!e.error().sqlState().equals(Refusal.SYNTAX)) {
        throw new InvalidStatementException(e.error().sqlState(), e.error().message());
      }
    } catch (RuntimeException | StackOverflowError e) {
      LOG.debug("Calcite failed", e);
    }
    return null;
  }

  /**
   * Translates a fragment of a statement, or returns it unchanged if it is not standard SQL.
   *
   * @param frame a prefix, such as {@code SELECT}, that turns the fragment into a complete
   *     statement
   */
  public static String fragment(String frame, String part, Catalog schema)
      throws UntranslatableException, SQLException {
    String translated = translateRejected(frame + " " + part, schema);
    return translated == null ? part : translated.substring(frame.length() + 1);
  }

  private static ParsedStatement withSimpleEdits(ParsedStatement statement, Catalog schema)
      throws UntranslatableException, StatementException, SQLException {
    ParsedStatement respelled =
        statement.withText(
            Spellings.respell(statement, /* isStandard= */ false), Dialect.EXTENDED_SQLITE);
    return respelled.withText(DefaultValues.replace(respelled, schema), Dialect.EXTENDED_SQLITE);
  }

  /**
   * Translates ON CONFLICT and RETURNING only if they need it, and the rest unless that breaks it.
   * A part that stays as written keeps SQLite's precedence, and its strings in double quotes.
   */
  private static String asFarAsNeeded(ParsedStatement statement, Catalog schema)
      throws UntranslatableException, StatementException, SQLException {
    if (!hasTail(statement.tree().explained())) {
      return byTranslator(statement, Scope.EVERYTHING, schema);
    }
    for (Scope scope : List.of(Scope.BODY, Scope.EVERYTHING, Scope.TAIL)) {
      String translated = byTranslator(statement, scope, schema);
      if (schema.compiles(translated)) {
        return translated;
      }
    }
    return byTranslator(statement, Scope.EVERYTHING, schema);
  }

  private static boolean hasTail(StatementTree tree) {
    if (tree instanceof StatementTree.Merge merge) {
      return !merge.returning().isEmpty();
    }
    return tree instanceof StatementTree.Insert insert
        ? !insert.upserts().isEmpty() || !insert.returning().isEmpty()
        : tree instanceof StatementTree.SearchedChange change && !change.returning().isEmpty();
  }

  private static String byTranslator(ParsedStatement statement, Scope scope, Catalog schema)
      throws UntranslatableException, StatementException, SQLException {
    String translated = Objects.requireNonNull(QUERIES).translate(statement, scope, schema);
    return UpsertSource.in(statement).isEmpty()
        ? translated
        : UpsertSource.terminate(statement.withText(translated, Dialect.EXTENDED_SQLITE));
  }

  private static UntranslatableException withoutModule(String form) {
    return new UntranslatableException(form + " without the module lockstep-calcite");
  }
}
