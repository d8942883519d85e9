package dev.lockstep.sql.pipeline.standard;

import dev.lockstep.sql.bind.Binder;
import dev.lockstep.sql.bind.SchemaViews;
import dev.lockstep.sql.bind.describe.Descriptions;
import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundChange;
import dev.lockstep.sql.bind.tree.BoundStatement;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.UncheckedSqlException;
import dev.lockstep.sql.legacy.OldClockChecks;
import dev.lockstep.sql.lower.StatementLowering;
import dev.lockstep.sql.lower.analytical.AnalyticalForms;
import dev.lockstep.sql.lower.analytical.QueryTranslation;
import dev.lockstep.sql.lower.rewrite.Assumption;
import dev.lockstep.sql.lower.rewrite.RewriteRule;
import dev.lockstep.sql.lower.rewrite.Rewrites;
import dev.lockstep.sql.lower.value.Clocks;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.lower.value.Padding;
import dev.lockstep.sql.lower.value.Parameters;
import dev.lockstep.sql.pipeline.inference.StatementTypes;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.system.CancelFunction;
import dev.lockstep.sql.runtime.value.Collation;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParameterSpelling;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlTokens;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.DerivedCollation;
import dev.lockstep.sql.type.Site;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.function.StoredCall;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Binds and lowers the statements of the standard mode, so that SQLite either computes PostgreSQL's
 * result or reports an error. A lowered view, trigger or index can be translated again. An instance
 * is valid until the schema changes, and is not thread-safe.
 */
public final class StandardTranslator {
  /** A longer statement gets no variants, which bounds their time and memory. */
  private static final int VARIED_CHARACTERS_MAX = 20_000;

  private final Catalog catalog;
  private final Binder binder;
  private final Set<RewriteRule> rules = EnumSet.allOf(RewriteRule.class);

  public StandardTranslator(Catalog catalog) {
    this(catalog, false);
  }

  private StandardTranslator(Catalog catalog, boolean isForStored) {
    this.catalog = catalog;
    this.binder = new Binder(catalog, isForStored, table -> !hasOldClockChecks(table));
  }

  private boolean hasOldClockChecks(CatalogTable table) throws StatementException, SQLException {
    return OldClockChecks.areIn(
        table, check -> translateCheck(check, Dialect.UNAMBIGUOUS_SQLITE, table).sql());
  }

  /** Returns one for existing definitions, which keep their operators on JSONB and arrays. */
  public static StandardTranslator forStored(Catalog catalog) {
    return new StandardTranslator(catalog, true);
  }

  /** Switches rules off, so that a test can compare the results. */
  public void disable(Set<RewriteRule> unwanted) {
    rules.removeAll(unwanted);
  }

  /** Translates a query, a change of rows, or CREATE VIEW, TRIGGER or INDEX. Others stay. */
  public TranslatedStatement translate(ParsedStatement statement)
      throws StatementException, SQLException {
    return translate(statement, SchemaViews.NONE);
  }

  /** Translates a statement that may read the views of the catalog. */
  public TranslatedStatement translate(ParsedStatement statement, SchemaViews views)
      throws StatementException, SQLException {
    try {
      if (views.equals(SchemaViews.NONE) && CatalogQueries.staysAsWritten(statement, catalog)) {
        return new TranslatedStatement(
            statement.sql(),
            List.of(),
            List.of(),
            List.of(),
            Map.of(),
            StatementTypes.NONE,
            List.of(),
            Set.of(),
            Map.of());
      }
      return lower(binder.bind(statement, views), new ParameterSpelling(statement), List.of());
    } catch (UncheckedSqlException e) {
      throw e.failure();
    } catch (StackOverflowError e) {
      throw Refusal.tooDeep();
    }
  }

  /** Without assumptions, the result has variants for those that the rules have missed. */
  private TranslatedStatement lower(
      BoundStatement bound, ParameterSpelling spelling, List<Assumption> assumptions)
      throws StatementException, SQLException {
    StatementLowering.Result lowered = StatementLowering.lower(bound, spelling, rules, assumptions);
    String sql =
        lowered.hasAnalyticalForm()
            ? QueryTranslation.translate(lowered.sql(), catalog)
            : lowered.sql();
    Map<List<Assumption>, TranslatedStatement> variants = new LinkedHashMap<>();
    if (assumptions.isEmpty() && sql.length() <= VARIED_CHARACTERS_MAX) {
      for (List<Assumption> each : lowered.rewrites().variants()) {
        variants.put(each, lower(bound, spelling, each));
      }
    }
    Relation result = bound.result();
    return new TranslatedStatement(
        sql,
        lowered.parameters().coercions(),
        lowered.parameters().checks(),
        result.complete()
            ? result.columns().stream().map(column -> Padding.resultType(column.type())).toList()
            : List.of(),
        collationsOf(result),
        Descriptions.of(bound, lowered.parameters().coercions()),
        Stream.concat(warnings(bound.tree(), sql).stream(), DifferenceWarnings.of(bound).stream())
            .toList(),
        lowered.rewrites().applied(),
        variants);
  }

  /** Parses a text in SQLite's dialect, and translates it. */
  public TranslatedStatement translate(String sql) throws StatementException, SQLException {
    return translate(ParsedStatement.of(sql, Dialect.UNAMBIGUOUS_SQLITE));
  }

  /** Binds a statement without lowering it. */
  public BoundStatement bind(ParsedStatement statement, SchemaViews views)
      throws StatementException, SQLException {
    return binder.bind(statement, views);
  }

  /** See {@link Binder#chooseOverloads}. */
  public List<StoredCall> chooseOverloads(
      ParsedStatement statement, SchemaViews views, Map<String, SqlType> variables)
      throws StatementException, SQLException {
    try {
      return binder.chooseOverloads(statement, views, variables);
    } catch (StackOverflowError e) {
      throw Refusal.tooDeep();
    }
  }

  /** Translates the condition of a CHECK constraint. */
  public TranslatedExpression translateCheck(String condition, Dialect dialect, CatalogTable table)
      throws StatementException, SQLException {
    Site site = binder.site(Site.Destination.TABLE).withClockFraction(false);
    boolean hasZone = dialect == Dialect.EXTENDED && catalog.options().definingZone() != null;
    Context context = contextAt(site.withSessionZone(hasZone && site.hasSessionZone()));
    context.setCheck(true);
    return expression(condition, dialect, context, table, null);
  }

  /**
   * Translates an expression over a table's columns, such as a default or a generated column. One
   * that is stored already keeps its time zone.
   *
   * @param destination DEFAULT or TABLE
   * @param targetColumn the column that receives the value, if there is one
   */
  public TranslatedExpression translateExpression(
      String expression,
      Dialect dialect,
      Site.Destination destination,
      CatalogTable table,
      @Nullable String targetColumn)
      throws StatementException, SQLException {
    Site site = binder.site(destination);
    boolean isNew = dialect == Dialect.EXTENDED;
    Context context =
        contextAt(
            site.withSessionZone((isNew && site.hasSessionZone()) || Clocks.isLocal(expression)));
    return expression(Clocks.unconverted(expression), dialect, context, table, targetColumn);
  }

  private static Context contextAt(Site site) {
    return new Context(site, new Parameters(Set.of()), Rewrites.none());
  }

  private TranslatedExpression expression(
      String written, Dialect dialect, Context context, CatalogTable table, @Nullable String column)
      throws StatementException, SQLException {
    try {
      Expression tree = new SqlParser(written, dialect).parseExpression();
      Bound value = binder.bind(tree, written, table, context.site());
      BoundChange.Target target = column == null ? null : binder.assign(value, table, column);
      String lowered = StatementLowering.lower(value, written, context, target);
      String sql =
          AnalyticalForms.areIn(tree)
              ? QueryTranslation.translateExpression(lowered, catalog)
              : lowered;
      return new TranslatedExpression(sql, callsNodeFunctions(sql));
    } catch (StackOverflowError e) {
      throw Refusal.tooDeep();
    }
  }

  private static List<String> warnings(StatementTree tree, String lowered) {
    if (tree instanceof Definition.CreateView view && callsNodeFunctions(lowered)) {
      return List.of(
          "the view "
              + view.head().name().name()
              + " needs functions of Lockstep, so other programs that open the file, such as"
              + " sqlite3, cannot read it");
    } else if (tree instanceof StatementTree.Update update
        && !update.from().isEmpty()
        && update.returning().stream()
            .map(each -> each.expression())
            .anyMatch(each -> each.form() == Form.STAR && each.qualifier() == null)
        && hasStarInReturning(Words.of(lowered))) {
      return List.of("RETURNING * gives only the columns of " + update.target().table());
    }
    return List.of();
  }

  /** A star that includes joined tables has become a list. */
  private static boolean hasStarInReturning(Words lowered) {
    return IntStream.range(0, lowered.size())
        .dropWhile(i -> !lowered.are(i, "RETURNING"))
        .anyMatch(i ->
            lowered.isSymbol(i, '*')
                && (lowered.are(i - 1, "RETURNING") || lowered.isSymbol(i - 1, ',')));
  }

  private static boolean callsNodeFunctions(String sql) {
    // In upper case, such a name is a type in a cast.
    return SqlTokens.of(sql).stream()
        .anyMatch(token ->
            token.isName()
                && token.unquoted(sql).startsWith("lockstep_")
                && !token.isWord(sql, CancelFunction.CANCEL)
                && !token.isWord(sql, CancelFunction.TERMINATE)
                && sql.startsWith("(", token.end()));
  }

  private static Map<Integer, Collation> collationsOf(Relation result) {
    Map<Integer, Collation> collations = new HashMap<>();
    for (int i = 0; i < result.columns().size(); i++) {
      DerivedCollation own = result.columns().get(i).type().collation();
      if (own != null && own.ofColumn().derivation() == DerivedCollation.Derivation.IMPLICIT) {
        collations.put(i, own.collation());
      }
    }
    return collations;
  }
}
