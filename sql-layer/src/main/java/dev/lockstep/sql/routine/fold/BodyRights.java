package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.bind.MentionBinder;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Mentions;
import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.catalog.SequenceNames;
import dev.lockstep.sql.pipeline.statement.Actor;
import dev.lockstep.sql.pipeline.statement.Need;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.routine.variable.RoutineCall;
import dev.lockstep.sql.routine.variable.VariableResolver;
import dev.lockstep.sql.runtime.access.Privilege;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Collects the rights for the bodies that are folded into one statement. Its SQL no longer shows
 * with whose rights each part runs, so they are taken from the names in each body.
 */
public final class BodyRights {

  /** The built-in tables that show something of all rows, or of the node. */
  private static final Pattern TELLING =
      Pattern.compile(
          "pragma_((foreign_key|integrity|quick)_check|optimize|database_list)|dbstat|sqlite_(dbpage|stmt)");

  /**
   * What the query of a view needs.
   *
   * @param tables for the tables and views that it names itself
   * @param calls for its functions and their bodies
   */
  public record OfView(RequiredRights tables, RequiredRights calls) {}

  private final Catalog catalog;
  private final List<RequiredRights> parts = new ArrayList<>();

  public BodyRights(Catalog catalog) {
    this.catalog = catalog;
  }

  public void add(RequiredRights rights) {
    parts.add(rights);
  }

  /** Adds what other bodies need, if an actor is their caller. */
  public void add(BodyRights others, Actor caller) {
    others.parts.forEach(each -> parts.add(each.as(caller)));
  }

  void addQuery(ParsedStatement query, Mentions mentions, Actor actor) throws SQLException {
    String sql = query.sql();
    for (String table : tablesIn(sql, mentions)) {
      parts.add(RequiredRights.toUse(table, Privilege.SELECT.bit()).as(actor));
    }
    parts.add(forBuiltIns(sql).as(actor));
    parts.add(toDrawAllIn(query).as(actor));
  }

  /** Returns what is needed for the sequences from which a query takes numbers. */
  private RequiredRights toDrawAllIn(ParsedStatement query) throws SQLException {
    List<Expression> nodes = new ArrayList<>();
    new TreeWalker<SQLException>() {
      @Override
      public void expression(Expression node) throws SQLException {
        nodes.add(node);
        super.expression(node);
      }
    }.statement(query.tree());
    List<RequiredRights> all = new ArrayList<>();
    for (Expression node : nodes) {
      if (node.form() == Expression.Form.NEXT_VALUE || node.isCallOf(NextValueFunction.NAME)) {
        all.add(toDraw(node));
      }
    }
    return RequiredRights.all(all);
  }

  private RequiredRights toDraw(Expression call) throws SQLException {
    String name;
    try {
      name = SequenceNames.takenBy(call, catalog);
    } catch (StatementException reportedByTheTranslation) {
      return RequiredRights.CREATE;
    }
    if (name == null) {
      return RequiredRights.CREATE;
    }
    Sequence sequence = catalog.sequences().find(name);
    return sequence != null && sequence.isCounter()
        ? RequiredRights.toUse(sequence.table(), Privilege.INSERT.bit())
        : RequiredRights.toUse(name, Privilege.USAGE.bit());
  }

  public boolean isEmpty() {
    return required().demands().isEmpty();
  }

  public RequiredRights required() {
    return RequiredRights.all(parts);
  }

  private Set<String> tablesIn(String sql, Mentions mentions) throws SQLException {
    Set<String> tables = new TreeSet<>();
    for (String name : mentions.tables()) {
      SchemaObject object = catalog.schema().relation(name);
      Sequence counter = object == null ? catalog.sequences().find(name) : null;
      if (counter != null) {
        tables.add(SqlNames.lower(counter.table()));
      } else if (object != null
          && !object.stored().type().equals("index")
          && !name.startsWith(InternalTables.PREFIX)) {
        tables.add(name);
      }
    }
    // A virtual table can also be called like a function.
    Words words = Words.of(sql);
    for (int i = 0; i < words.size(); i++) {
      SchemaObject called =
          words.isSymbol(i + 1, '(') ? catalog.schema().relation(words.unquoted(i)) : null;
      if (called != null && called.kind() == SchemaObject.Kind.VIRTUAL_TABLE) {
        tables.add(called.id().storedName());
      }
    }
    return tables;
  }

  private static RequiredRights forBuiltIns(String sql) {
    for (SqlToken token : Words.of(sql).tokens()) {
      if (TELLING.matcher(SqlNames.lower(token.unquoted(sql))).matches()) {
        return RequiredRights.CREATE;
      }
    }
    return RequiredRights.NOTHING;
  }

  /** Returns what a query with stored names needs. */
  public static RequiredRights ofQuery(
      String sql, Namespace caller, Catalog catalog, Translator translator)
      throws StatementException, SQLException {
    FunctionFolding folding = new FunctionFolding(catalog, translator);
    folding.fold(
        VariableResolver.parse(RoutineCall.withPositionalArguments(sql, catalog.routines())),
        caller);
    ParsedStatement query = VariableResolver.parse(sql);
    folding.rights().addQuery(query, MentionBinder.of(query, catalog), Actor.CALLER);
    return folding.rights().required();
  }

  /** Returns what is needed for all that is folded into a query. */
  public static RequiredRights ofCalls(String sql, Catalog catalog, Translator translator)
      throws StatementException, SQLException {
    FunctionFolding folding = new FunctionFolding(catalog, translator);
    folding.calledBy(sql);
    return folding.rights().required();
  }

  /** Returns what is needed to call each routine that a definition or one of its domains names. */
  public static RequiredRights ofCallsIn(String sql, Catalog catalog, Translator translator)
      throws SQLException {
    List<RequiredRights> all = new ArrayList<>();
    List<String> texts = new ArrayList<>(List.of(sql));
    for (int next = 0; next < texts.size(); next++) {
      Words words = Words.of(texts.get(next));
      for (int i = 0; i < words.size(); i++) {
        String name = words.unquoted(i);
        SchemaObject type = catalog.schema().relation(InternalTables.TYPE_VIEW_PREFIX + name);
        if (type != null && !texts.contains(type.definition())) {
          texts.add(type.definition());
        }
        for (Routine routine :
            words.isSymbol(i + 1, '(') ? catalog.routines().named(name) : List.<Routine>of()) {
          all.add(ofCall(routine, catalog, translator));
        }
      }
    }
    return RequiredRights.all(all);
  }

  private static RequiredRights ofCall(Routine routine, Catalog catalog, Translator translator)
      throws SQLException {
    CallStack stack =
        CallStack.empty(new FunctionFolding(catalog, translator), catalog.namespace());
    try {
      List<String> arguments = Collections.nCopies(routine.inputs().size(), "NULL");
      new FunctionBody(stack.push(routine), arguments, routine.name()).evaluate();
    } catch (StatementException cannotBeFolded) {
      // Then no definition can run it. What has been collected so far still counts.
    }
    return stack.rights().required();
  }

  /** Tells a view's own tables from those of its functions, which its stored form mixes. */
  public static OfView ofView(SchemaObject view, Catalog catalog, Translator translator)
      throws SQLException {
    BodyRights finder = new BodyRights(catalog);
    String stored = view.stored().sql();
    Set<String> tables = finder.tablesIn(stored, MentionBinder.ofStored(view, catalog));
    RequiredRights calls = RequiredRights.NOTHING;
    ParsedStatement written = view.parsedWritten();
    if (written != null && view.usedNames().stream().anyMatch(catalog.routines()::has)) {
      calls = callsOf(view, catalog, translator);
      for (RequiredRights.Demand demand : calls.demands()) {
        if (demand.need() instanceof Need.OnObject inBody) {
          tables.remove(inBody.id());
        }
      }
      Set<String> own = finder.tablesIn(written.sql(), MentionBinder.of(written, catalog));
      tables.addAll(own);
      // The stored form follows the rename of a table, and a function's body does not. Nothing
      // then tells who reads that table, so both the owner and the reader must be allowed to.
      String id = view.id().storedName();
      for (String table : tables) {
        if (!own.contains(table)) {
          RequiredRights toRead = RequiredRights.on(table, Privilege.SELECT.bit());
          calls = calls.and(toRead.as(new Actor(null, List.of(id, id))));
        }
      }
    }
    finder.add(forBuiltIns(stored));
    Set<String> drawn = NextValueFunction.calledBy(StatementShape.of(stored));
    RequiredRights ownDraws =
        written == null ? RequiredRights.NOTHING : finder.toDrawAllIn(written);
    for (String sequence : drawn == null ? Set.<String>of() : new TreeSet<>(drawn)) {
      Need toDraw = new Need.OnObject(sequence, Privilege.USAGE.bit());
      if (includes(ownDraws, toDraw) || !includes(calls, toDraw)) {
        finder.add(RequiredRights.of(toDraw));
      }
    }
    tables.forEach(table -> finder.add(RequiredRights.on(table, Privilege.SELECT.bit())));
    return new OfView(finder.required(), calls);
  }

  private static boolean includes(RequiredRights rights, Need need) {
    return rights.demands().stream().anyMatch(each -> each.need().equals(need));
  }

  private static RequiredRights callsOf(SchemaObject view, Catalog catalog, Translator translator)
      throws SQLException {
    try {
      return ofCalls(view.definition(), catalog, translator);
    } catch (StatementException noLongerFolds) {
      return RequiredRights.NOTHING;
    }
  }
}
