package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.bind.MentionBinder;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.pipeline.statement.Actor;
import dev.lockstep.sql.routine.fold.CallSites.Invocation;
import dev.lockstep.sql.routine.variable.RoutineCall;
import dev.lockstep.sql.routine.variable.VariableResolver;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.ParameterSpelling;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.PostgresLabels;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.function.StoredCall;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Replaces the calls of stored functions in one statement with their bodies. The result is in the
 * client's dialect, and its parameters have the same numbers.
 */
public final class FunctionFolding {

  /** Bounds the work for functions that each call the next one several times. */
  private static final int CHARACTERS_MAX = 4 << 20;

  /** Under some path, a function may read the very view that calls it. */
  private static final int VIEW_DEPTH_MAX = 32;

  private final Catalog catalog;
  private final Translator translator;
  private final boolean skipsDefiners;
  private final StoredForms storedForms;
  private final List<Routine> called = new ArrayList<>();
  private final Set<String> checked = new HashSet<>();
  private final BodyRights rights;
  private int characters;
  private int viewDepth;

  public FunctionFolding(Catalog catalog, Translator translator) {
    this(new StoredForms(catalog, translator), false);
  }

  FunctionFolding(StoredForms storedForms, boolean skipsDefiners) {
    this.storedForms = storedForms;
    this.catalog = storedForms.catalog;
    this.translator = storedForms.translator;
    this.skipsDefiners = skipsDefiners;
    this.rights = new BodyRights(catalog);
  }

  Catalog catalog() {
    return catalog;
  }

  /** Whether {@link #fold} has found a call. */
  public boolean hasFolded() {
    return !called.isEmpty();
  }

  public String fold(ParsedStatement statement) throws StatementException, SQLException {
    return catalog.routines().isEmpty() ? statement.sql() : fold(statement, namespaceOf(statement));
  }

  /** Folds a statement whose calls inherit a namespace. */
  String fold(ParsedStatement statement, Namespace caller) throws StatementException, SQLException {
    CallRestrictions.checkNames(statement);
    CallSites found = new CallSites(statement, catalog.routines());
    if (found.sites.isEmpty() && storedForms.unsuitableViews(statement, found, caller).isEmpty()) {
      return statement.sql();
    }
    // With their numbers, parameters can be moved and repeated.
    String numbered =
        new ParameterSpelling(statement).numbered(new Span(0, statement.sql().length()));
    return fold(statement.withText(numbered, Dialect.EXTENDED), null, caller, Map.of());
  }

  /** Folds the text of a view or trigger, whose calls inherit a namespace. */
  String foldDefinition(SchemaObject object, Namespace caller)
      throws StatementException, SQLException {
    return fold(storedForms.textOf(object), null, caller, Map.of());
  }

  /** Returns a folding that collects the rights of one inlined view. */
  private FunctionFolding forView() throws StatementException {
    if (viewDepth == VIEW_DEPTH_MAX) {
      throw Refusal.tooDeep();
    }
    FunctionFolding inner = new FunctionFolding(storedForms, skipsDefiners);
    inner.viewDepth = viewDepth + 1;
    return inner;
  }

  /** Returns the specific names of the functions in a view or trigger, one for each call. */
  public List<String> calledBy(String definition) throws StatementException, SQLException {
    fold(
        VariableResolver.parse(
            RoutineCall.withPositionalArguments(definition, catalog.routines())));
    return called.stream().map(catalog.routines()::specificName).toList();
  }

  /** Returns what the folded calls need. */
  public BodyRights rights() {
    return rights;
  }

  /**
   * Returns the SQL that runs with the caller's rights, after {@link #fold}.
   *
   * @param lowered the translation of the folded statement, without triggers
   */
  public String withoutDefiners(ParsedStatement written, String lowered)
      throws StatementException, SQLException {
    return called.stream().noneMatch(Routine::isSecurityDefiner)
        ? lowered
        : translator.lower(new FunctionFolding(storedForms, true).fold(written));
  }

  /** Folds a statement of a body. */
  String fold(ParsedStatement statement, CallStack stack, Map<String, SqlType> variables)
      throws StatementException, SQLException {
    return fold(statement, stack, stack.namespace(), variables);
  }

  /** Takes no stack for a statement that is part of no body. */
  private String fold(
      ParsedStatement statement,
      CallStack stack,
      Namespace namespace,
      Map<String, SqlType> variables)
      throws StatementException, SQLException {
    CallSites found = new CallSites(statement, catalog.routines());
    if (found.hidesBoolean && !found.sites.isEmpty()) {
      throw Refusal.unsupported("an alias TRUE or FALSE would change a function's body; rename it");
    }
    Map<Span, StoredCall> choices = chooseOverloads(statement, found, variables);
    EditedText text = new EditedText(statement.sql());
    for (QueryTree.Join source : storedForms.unsuitableViews(statement, found, namespace)) {
      FunctionFolding inView = forView();
      InlinedView view = InlinedView.of(source, namespace, inView);
      view.replace(statement, found.commonTables, text);
      called.addAll(inView.called);
      if (stack == null) {
        rights.add(view.rights(), Actor.CALLER);
      } else {
        stack.rights().add(view.rights(), stack.actor());
        stack.reads().add(MentionBinder.of(view.query(), catalog));
      }
    }
    for (CallSites.Site site : found.sites) {
      if (site instanceof Invocation call) {
        StoredCall choice = choices.get(call.span());
        Routine routine = choice.routine();
        CallRestrictions.checkPlace(call, routine);
        CallStack caller =
            stack == null ? CallStack.empty(this, namespace).as(callerIn(statement)) : stack;
        CallStack inner = caller.push(routine);
        List<String> given =
            RoutineCall.arranged(
                choice, call.arguments().stream().map(a -> text.current(a.span())).toList());
        List<String> arguments = RoutineCall.withDefaults(routine, given);
        for (int i = 0; i < arguments.size(); i++) {
          if (i >= given.size() || given.get(i) == null) {
            arguments.set(i, inner.beforeBody().foldValue(arguments.get(i), Map.of()));
          }
        }
        String row = columnOfRow(call, found);
        text.replace(call.span(), replacement(call, inner, arguments, row));
        inner.reads().refuseHiding(found.commonTables);
        CallRestrictions.checkVisibility(call, routine, inner.reads(), catalog);
        checkNames(call, routine, caller);
        if (stack == null) {
          rights.add(caller.rights(), Actor.CALLER);
        }
      } else if (site instanceof CallSites.Label label) {
        keepLabel(label.output(), text, stack == null);
      } else if (site instanceof CallSites.MissingFrom missing) {
        addFromIfUsed(missing.outputs(), text);
      }
    }
    return text.current();
  }

  /** Returns a column of the row for which a function is called, or null if none is known. */
  private String columnOfRow(Invocation call, CallSites found) throws SQLException {
    if (call.rows() == null) {
      return "NULL";
    }
    return CallSites.ADDED_ALIAS.equals(call.rows().alias())
        ? CallSites.ADDED_COLUMN
        : OuterReferences.anyColumn(call.rows(), found.commonTables, catalog);
  }

  private static void addFromIfUsed(List<QueryTree.Output> outputs, EditedText text) {
    if (outputs.stream()
        .anyMatch(each -> text.current(each.span()).contains(CallSites.ADDED_COLUMN))) {
      Span last = outputs.get(outputs.size() - 1).span();
      text.replace(last, text.current(last) + CallSites.ADDED_FROM);
    }
  }

  private static Actor callerIn(ParsedStatement statement) {
    return statement.tree() instanceof Definition.CreateView view
        ? Actor.CALLER.through(SqlNames.lower(view.head().name().name()))
        : Actor.CALLER;
  }

  private Namespace namespaceOf(ParsedStatement statement) {
    String stored = null;
    if (statement.tree() instanceof Definition.CreateView view) {
      stored = view.head().name().name();
    } else if (statement.tree() instanceof Definition.CreateTrigger trigger) {
      stored = trigger.table().name();
    } else if (statement.tree() instanceof Definition.CreateTableAs table
        && !table.withData()
        && !table.head().temporary()) {
      // No body runs, so the session's path need not find its objects.
      stored = table.head().name().name();
    }
    return stored == null ? catalog.namespace() : catalog.namespace().ofDefinition(stored);
  }

  /** Returns the routine of each call. Only an overloaded name needs the arguments' types. */
  private Map<Span, StoredCall> chooseOverloads(
      ParsedStatement statement, CallSites found, Map<String, SqlType> variables)
      throws StatementException, SQLException {
    Map<Span, StoredCall> choices = new HashMap<>();
    List<Span> open = new ArrayList<>();
    for (CallSites.Site site : found.sites) {
      if (site instanceof Invocation call) {
        List<Routine> named = catalog.routines().named(call.name());
        if (named.size() == 1) {
          choices.put(call.span(), StoredCall.inOrder(named.get(0), call.arguments().size()));
        } else {
          CallRestrictions.checkStatement(call);
          open.add(call.span());
        }
      }
    }
    List<StoredCall> chosen =
        open.isEmpty() ? List.of() : translator.chooseOverloads(statement, variables);
    if (chosen.size() != open.size()) {
      throw Refusal.unsupported("an overloaded function cannot be called here; use a subquery");
    }
    open.sort(Comparator.comparingInt(Span::start));
    for (int i = 0; i < open.size(); i++) {
      choices.put(open.get(i), chosen.get(i));
    }
    return choices;
  }

  private String replacement(Invocation call, CallStack stack, List<String> arguments, String row)
      throws StatementException, SQLException {
    Routine routine = stack.routine();
    QueryTree.Join source = call.source();
    called.add(routine);
    FunctionBody body =
        new FunctionBody(
            stack,
            arguments,
            source == null || source.alias() == null ? routine.name() : source.alias());
    if (skipsDefiners && routine.isSecurityDefiner()) {
      body.skip();
    } else {
      body.evaluate();
    }
    String sql;
    if (source == null) {
      sql = body.asValue(row, call.arguments().stream().anyMatch(OuterReferences::usesOtherRows));
    } else {
      boolean isLateral =
          call.isAfterOtherSource()
              && call.arguments().stream().anyMatch(a -> !OuterReferences.columns(a).isEmpty());
      String alias = source.alias() == null ? " AS " + SqlNames.quoted(routine.name()) : "";
      sql = (isLateral ? "LATERAL " : "") + body.asQuery() + alias;
    }
    characters += sql.length();
    if (characters > CHARACTERS_MAX) {
      throw Refusal.tooDeep();
    }
    return sql;
  }

  /** Binds a body on its own. In place, a name that it lacks could find the caller's column. */
  private void checkNames(Invocation call, Routine routine, CallStack caller)
      throws StatementException, SQLException {
    if (skipsDefiners || !checked.add(routine.sql() + caller.namespace().path())) {
      return;
    }
    FunctionBody body =
        new FunctionBody(
            CallStack.empty(this, caller.namespace()).push(routine),
            Collections.nCopies(routine.inputs().size(), "NULL"),
            routine.name());
    body.evaluate();
    try {
      translator.lower(
          call.source() == null
              ? "SELECT " + body.asValue("NULL", false)
              : "SELECT 1 FROM " + body.asQuery() + " AS lockstep_part");
    } catch (StatementException e) {
      // Other errors may depend on the arguments, and show when the statement is translated.
      String state = e.error().sqlState();
      if (state.equals(Refusal.NO_SUCH_COLUMN) || state.equals(SqlState.UNDEFINED_TABLE.code())) {
        throw Refusal.of(state, e.error().message() + " (function " + routine.name() + ")");
      }
    }
  }

  private void keepLabel(QueryTree.Output output, EditedText text, boolean isClients) {
    // In a body, the resolution of variables has given all labels that matter.
    if (isClients) {
      String label = PostgresLabels.of(output);
      text.replace(output.span(), text.current(output.span()) + " AS " + SqlNames.quoted(label));
    }
  }

  Translator translator() {
    return translator;
  }
}
