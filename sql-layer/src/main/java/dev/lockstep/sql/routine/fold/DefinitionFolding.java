package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.TypeNames;
import dev.lockstep.sql.type.function.StoredCall;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Folds stored functions into the defaults, checks and generated columns of a table, and into an
 * index. SQLite allows no subquery there, so each body must become a plain expression. A default
 * that does not is left to {@link LateDefaults}.
 */
public final class DefinitionFolding {
  private enum Place {
    DEFAULT("a default"),
    CHECK("a check"),
    GENERATED("a generated column"),
    INDEX("an index"),
    USING("USING");

    private final String words;

    Place(String words) {
      this.words = words;
    }
  }

  /** An expression with a call. The column is the last one that the text has defined, or null. */
  private record Site(Expression expression, Place place, String column) {}

  private final ParsedStatement statement;
  private final Catalog catalog;
  private final Translator translator;

  /** Null unless the statement defines a table or an index. */
  private final String table;

  private final List<Site> sites = new ArrayList<>();
  private final List<Definition.Column> newColumns = new ArrayList<>();
  private final List<Routine> called = new ArrayList<>();

  public DefinitionFolding(ParsedStatement statement, Catalog catalog, Translator translator) {
    this.statement = statement;
    this.catalog = catalog;
    this.translator = translator;
    this.table = tableOf(statement.tree());
  }

  private static String tableOf(StatementTree tree) {
    if (tree instanceof Definition.CreateTable create) {
      return create.head().name().name();
    } else if (tree instanceof Definition.AlterTable alter) {
      return alter.name().name();
    }
    return tree instanceof Definition.CreateIndex index ? index.table().name() : null;
  }

  /** Returns the specific names of the functions that {@link #fold} has put in. */
  public List<String> called() {
    return called.stream().map(catalog.routines()::specificName).toList();
  }

  /** Returns the definition without calls, and any other statement unchanged. */
  public String fold() throws StatementException, SQLException {
    if (table == null || catalog.routines().isEmpty()) {
      return statement.sql();
    }
    new SiteFinder().statement(statement.tree());
    if (sites.isEmpty()) {
      return statement.sql();
    }
    EditedText text = new EditedText(statement.sql());
    Map<String, SqlType> columns = columnTypes();
    for (Site site : sites) {
      Span span = site.expression().span();
      try {
        text.replace(span, folded(site, columns));
        if (fillsRows(site) && !suits(site, columns)) {
          throw StoredForms.refusal("the column " + site.column(), table);
        }
      } catch (StatementException e) {
        throw e.withoutPlace().at(span);
      }
    }
    if (statement.tree() instanceof Definition.CreateIndex index && index.head().name() == null) {
      giveName(index, text);
    }
    return text.current();
  }

  /** Whether a site computes a new column of the rows that exist. */
  private boolean fillsRows(Site site) {
    return statement.tree() instanceof Definition.AlterTable
        && site.column() != null
        && (site.place() == Place.DEFAULT || site.place() == Place.GENERATED);
  }

  /** Returns the folding of a table's or an index's text, or null if it has no call. */
  static DefinitionFolding of(SchemaObject object, Catalog catalog, Translator translator)
      throws StatementException {
    if (object.parsedWritten() == null) {
      return null;
    }
    ParsedStatement text = new StoredForms(catalog, translator).textOf(object);
    DefinitionFolding folding = new DefinitionFolding(text, catalog, translator);
    folding.new SiteFinder().statement(text.tree());
    return folding.sites.isEmpty() ? null : folding;
  }

  /** Returns the columns whose stored defaults do not suit the session's path. */
  List<String> unsuitableDefaults() throws StatementException, SQLException {
    return unsuitable(true).stream().map(Site::column).toList();
  }

  /** Returns the words for another kind of clause that does not suit it, or null. */
  String unsuitableClause() throws StatementException, SQLException {
    return unsuitable(false).stream().map(site -> site.place().words).findFirst().orElse(null);
  }

  private List<Site> unsuitable(boolean defaults) throws StatementException, SQLException {
    Map<String, SqlType> columns = columnTypes();
    List<Site> found = new ArrayList<>();
    for (Site site : sites) {
      if ((site.place() == Place.DEFAULT) == defaults
          && !catalog.suits(
              List.of(statement.sql(), site.expression().span()),
              catalog.namespace(),
              () -> suits(site, columns))) {
        found.add(site);
      }
    }
    return found;
  }

  private boolean suits(Site site, Map<String, SqlType> columns)
      throws StatementException, SQLException {
    Namespace session = catalog.namespace();
    return !session.mayDifferFromDefinitions()
        || outcome(site, columns, session.using(table))
            .equals(outcome(site, columns, session.ofDefinition(table)));
  }

  private String outcome(Site site, Map<String, SqlType> columns, Namespace caller)
      throws StatementException, SQLException {
    return StoredForms.outcome(() -> folded(site, columns, caller, new ArrayList<>()));
  }

  /** The generated name comes from the functions, and not from their bodies. */
  private void giveName(Definition.CreateIndex index, EditedText text) throws SQLException {
    List<String> keys =
        GeneratedNames.namesOf(index.key().sortKeys()).stream()
            .map(QualifiedName::localPart)
            .toList();
    Words words = Words.of(statement.sql());
    SqlToken on = words.tokens().get(index.table().span().firstToken(words.tokens()) - 1);
    text.replace(
        new Span(on.start(), on.end()),
        Words.name(GeneratedNames.unused(table, keys, "idx", catalog)) + " ON");
  }

  private String folded(Site site, Map<String, SqlType> columns)
      throws StatementException, SQLException {
    if (site.place() == Place.INDEX || site.place() == Place.GENERATED) {
      requireImmutable(site.expression(), site.place(), columns);
    }
    Namespace session = catalog.namespace();
    Namespace caller =
        site.place() == Place.USING ? session.using(table) : session.ofDefinition(table);
    return folded(site, columns, caller, called);
  }

  private String folded(
      Site site, Map<String, SqlType> columns, Namespace caller, List<Routine> entered)
      throws StatementException, SQLException {
    CallStack stack =
        CallStack.ofDefinition(new FunctionFolding(catalog, translator), caller, entered);
    String value;
    try {
      value = stack.foldValue(site.expression().span().in(statement.sql()), columns);
    } catch (StatementException e) {
      // The function may read this very table, or one that a dump creates later.
      if (site.place() == Place.DEFAULT
          && e.error().sqlState().equals(SqlState.UNDEFINED_TABLE.code())) {
        return LateDefaults.PLACEHOLDER;
      }
      throw e;
    }
    if (!Fragment.of(value).hasQuery()) {
      return value;
    } else if (site.place() == Place.DEFAULT) {
      return LateDefaults.PLACEHOLDER;
    }
    throw Refusal.unsupported(
        "a function with a query or a volatile variable cannot be used in %s; use a trigger"
            .formatted(site.place().words));
  }

  private void requireImmutable(Expression node, Place place, Map<String, SqlType> columns)
      throws StatementException, SQLException {
    if (isCall(node)) {
      List<Routine> named = catalog.routines().named(node.name());
      Routine routine = named.size() == 1 ? named.get(0) : overloadOf(node, columns);
      if (routine.volatility() != Routine.Volatility.IMMUTABLE) {
        throw Refusal.of(
            SqlState.INVALID_OBJECT_DEFINITION,
            "function %s must be declared IMMUTABLE to be used in %s"
                .formatted(routine.name(), place.words));
      }
    }
    for (Expression operand : node.operands()) {
      requireImmutable(operand, place, columns);
    }
  }

  private Routine overloadOf(Expression call, Map<String, SqlType> columns)
      throws StatementException, SQLException {
    String query = "SELECT " + call.span().in(statement.sql());
    return translator
        .chooseOverloads(ParsedStatement.of(query, Dialect.EXTENDED), columns)
        .get(0)
        .routine();
  }

  /** To the choice of an overload, the columns are variables. */
  private Map<String, SqlType> columnTypes() throws StatementException, SQLException {
    Map<String, SqlType> types = new HashMap<>();
    for (CatalogTable.Column column : catalog.columnsOf(table)) {
      types.put(SqlNames.lower(column.name()), SqlType.of(ColumnType.of(column.declaration())));
    }
    for (Definition.Column column : newColumns) {
      types.put(
          SqlNames.lower(column.name()),
          SqlType.of(TypeNames.resolve(column.type().text(), catalog)));
    }
    return types;
  }

  private boolean isCall(Expression node) {
    return StoredCall.isCall(node, catalog.routines());
  }

  /** Finds each default that has a call, and elsewhere the outermost calls. */
  private final class SiteFinder extends TreeWalker<RuntimeException> {
    private Place place = Place.INDEX;

    @Override
    protected void column(Definition.Column column) {
      newColumns.add(column);
      super.column(column);
    }

    @Override
    protected void constraint(Constraint constraint) {
      Place outer = place;
      if (constraint.rule() instanceof Constraint.Default) {
        place = Place.DEFAULT;
      } else if (constraint.rule() instanceof Constraint.Generated) {
        place = Place.GENERATED;
      } else {
        place = constraint.rule() instanceof Constraint.Check ? Place.CHECK : Place.INDEX;
      }
      super.constraint(constraint);
      place = outer;
    }

    @Override
    protected void alteration(Alteration action) {
      place = action instanceof Alteration.SetDefault ? Place.DEFAULT : Place.USING;
      super.alteration(action);
    }

    @Override
    public void expression(Expression node) {
      if (place == Place.DEFAULT ? node.contains(DefinitionFolding.this::isCall) : isCall(node)) {
        sites.add(new Site(node, place, newColumns.isEmpty() ? null : newColumns.getLast().name()));
      } else {
        super.expression(node);
      }
    }
  }
}
