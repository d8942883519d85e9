package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.routine.fold.CallSites.Invocation;
import dev.lockstep.sql.routine.variable.RoutineCall;
import dev.lockstep.sql.statement.CallerView;
import dev.lockstep.sql.statement.RoutineRights;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.ParameterSpelling;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.SqlNames;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Replaces the calls of stored functions in one statement with their bodies. The result is in the
 * client's dialect, and its parameters have the same numbers.
 */
public final class FunctionFolding {

  /** Bounds the work for functions that each call the next one several times. */
  private static final int CHARACTERS_MAX = 4 << 20;

  private final Catalog catalog;
  private final Translator translator;
  private final boolean skipsDefiners;
  private final Set<String> called = new TreeSet<>();
  private final Set<String> checked = new HashSet<>();
  private int characters;

  public FunctionFolding(Catalog catalog, Translator translator) {
    this(catalog, translator, false);
  }

  private FunctionFolding(Catalog catalog, Translator translator, boolean skipsDefiners) {
    this.catalog = catalog;
    this.translator = translator;
    this.skipsDefiners = skipsDefiners;
  }

  Catalog catalog() {
    return catalog;
  }

  /** Whether {@link #fold} has found a call. */
  public boolean hasFolded() {
    return !called.isEmpty();
  }

  public String fold(ParsedStatement statement) throws StatementException, SQLException {
    if (catalog.routines().isEmpty()) {
      return statement.sql();
    }
    CallRestrictions.checkNames(statement);
    if (new CallSites(statement, catalog.routines()).sites.isEmpty()) {
      return statement.sql();
    }
    // With their numbers, parameters can be moved and repeated.
    String numbered =
        new ParameterSpelling(statement).numbered(new Span(0, statement.sql().length()));
    return fold(statement.withText(numbered, Dialect.EXTENDED), null);
  }

  /**
   * Returns what the client needs rights for, after {@link #fold}.
   *
   * @param lowered the translation of the folded statement, without triggers
   */
  public CallerView callerView(ParsedStatement written, String lowered)
      throws StatementException, SQLException {
    if (called.stream().map(catalog.routines()::routine).noneMatch(Routine::isSecurityDefiner)) {
      return new CallerView(lowered, rightsToCall());
    }
    FunctionFolding asCaller = new FunctionFolding(catalog, translator, true);
    String sql = translator.lower(asCaller.fold(written));
    return new CallerView(sql, asCaller.rightsToCall());
  }

  private Map<String, Integer> rightsToCall() {
    Map<String, Integer> rights = new HashMap<>();
    called.forEach(name -> rights.putAll(RoutineRights.toCall(name, catalog.routines()).tables()));
    return rights;
  }

  /** Folds a statement of a body, or for a stack of null the client's. */
  String fold(ParsedStatement statement, CallStack stack) throws StatementException, SQLException {
    CallSites found = new CallSites(statement, catalog.routines());
    if (found.hidesBoolean && !found.sites.isEmpty()) {
      throw Refusal.unsupported("an alias TRUE or FALSE would change a function's body; rename it");
    }
    EditedText text = new EditedText(statement.sql());
    for (CallSites.Site site : found.sites) {
      if (site instanceof Invocation call) {
        CallRestrictions.checkPlace(call);
        CallStack inner = (stack == null ? CallStack.empty(this) : stack).push(call.routine());
        List<String> arguments =
            RoutineCall.withDefaults(
                call.routine(),
                call.arguments().stream().map(a -> text.current(a.span())).toList());
        for (int i = call.arguments().size(); i < arguments.size(); i++) {
          arguments.set(i, inner.foldValue(arguments.get(i)));
        }
        String row =
            call.rows() == null
                ? "NULL"
                : OuterReferences.anyColumn(call.rows(), found.commonTables, catalog);
        text.replace(call.span(), replacement(call, inner, arguments, row));
        inner.reads().refuseHiding(found.commonTables);
        CallRestrictions.checkVisibility(call, inner.reads(), catalog);
        checkNames(call);
      } else if (site instanceof CallSites.Label label) {
        keepLabel(label.output(), text, stack == null);
      }
    }
    return text.current();
  }

  private String replacement(Invocation call, CallStack stack, List<String> arguments, String row)
      throws StatementException, SQLException {
    Routine routine = call.routine();
    QueryTree.Join source = call.source();
    called.add(routine.name());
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
  private void checkNames(Invocation call) throws StatementException, SQLException {
    Routine routine = call.routine();
    if (skipsDefiners || !checked.add(routine.name())) {
      return;
    }
    FunctionBody body =
        new FunctionBody(
            CallStack.empty(this).push(routine),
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

  private static void keepLabel(QueryTree.Output output, EditedText text, boolean isClients) {
    // In a body, the resolution of variables has given all labels that matter.
    if (isClients) {
      Expression value = output.expression().ungrouped();
      String label = value.form() == Form.CALL ? value.name() : text.original(output.span());
      text.replace(output.span(), text.current(output.span()) + " AS " + SqlNames.quoted(label));
    }
  }
}
