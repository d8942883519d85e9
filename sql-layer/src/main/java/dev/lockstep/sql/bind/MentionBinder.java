package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Source;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Mention;
import dev.lockstep.sql.catalog.Mention.Way;
import dev.lockstep.sql.catalog.Mentions;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.Site;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Binds a statement to find what its names refer to. It uses the scopes of all binding, but gives
 * nothing a type. So it also serves a definition that calls an unknown function, or that names a
 * dropped table or column.
 */
public final class MentionBinder {
  private final QueryBinder queries;
  private final MentionRecorder recorder;

  private MentionBinder(ParsedStatement statement, boolean isStored, Catalog catalog) {
    Site site = new Site(catalog, Site.Destination.VIEW, isStored, true, false);
    this.queries = new QueryBinder(statement.sql(), site, new Tables(catalog));
    this.recorder = queries.recordMentions();
    if (!isStored) {
      queries.setImpliedNames(ImpliedNames.usedIn(statement));
    }
  }

  /** Binds the stored form of an object, whose names follow SQLite's rules. */
  public static Mentions ofStored(SchemaObject object, Catalog catalog) throws SQLException {
    return catalog
        .schema()
        .mentionsOf(object, () -> of(object.stored().sql(), object.parsedStored(), true, catalog));
  }

  /** Binds the written text of an object, or else its stored form. */
  public static Mentions ofDefinition(SchemaObject object, Catalog catalog) throws SQLException {
    return object.writtenText() == null || object.kind().storesItsText()
        ? ofStored(object, catalog)
        : of(object.writtenText(), object.parsedWritten(), false, catalog);
  }

  /** Binds a statement as a client has written it. */
  public static Mentions of(ParsedStatement statement, Catalog catalog) throws SQLException {
    return of(statement.sql(), statement, false, catalog);
  }

  /** Whether the names in a statement mean the same columns by SQLite's rules and PostgreSQL's. */
  public static boolean hasOneMeaning(ParsedStatement statement, Catalog catalog)
      throws SQLException {
    return namedColumns(of(statement.sql(), statement, true, catalog))
        .equals(namedColumns(of(statement, catalog)));
  }

  private static Set<Mention.Column> namedColumns(Mentions mentions) {
    return mentions
        .of(Mention.Column.class)
        .filter(column -> column.way() == Way.NAME)
        .collect(Collectors.toSet());
  }

  private static Mentions of(
      String sql, @Nullable ParsedStatement statement, boolean isStored, Catalog catalog)
      throws SQLException {
    if (statement == null) {
      return everyNameIn(sql);
    }
    try {
      MentionBinder binder = new MentionBinder(statement, isStored, catalog);
      binder.statement(statement.tree(), new Scope(null));
      return binder.recorder.mentions();
    } catch (StatementException | StackOverflowError doesNotBind) {
      return everyNameIn(sql);
    }
  }

  private static Mentions everyNameIn(String sql) {
    List<Mention> names = new ArrayList<>();
    for (SqlToken token : Words.of(sql).tokens()) {
      if (token.isName()) {
        names.add(new Mention.Target(new Span(token.start(), token.end()), token.unquoted(sql)));
      }
    }
    return new Mentions(names, false, Mentions.Layout.UNKNOWN);
  }

  private void statement(StatementTree tree, Scope outer) throws StatementException, SQLException {
    if (tree instanceof StatementTree.Read read) {
      recorder.ignoreLabelsOf(read.query());
      queries.query(read.query(), outer);
    } else if (tree instanceof StatementTree.Insert insert) {
      insert(insert, outer);
    } else if (tree instanceof StatementTree.SearchedChange change) {
      searched(change, outer);
    } else if (tree instanceof Definition.CreateView view) {
      queries.query(view.query(), outer);
    } else if (tree instanceof Definition.CreateIndex index) {
      queries.values(index.key().expressions(), ownerScope(index.table()));
    } else if (tree instanceof Definition.CreateTrigger trigger) {
      trigger(trigger, outer);
    } else if (tree instanceof Definition.CreateTable table) {
      table(table);
    } else if (!(tree instanceof Definition)) {
      throw Refusal.unsupported("no definition contains such a statement");
    }
  }

  private void trigger(Definition.CreateTrigger trigger, Scope scope)
      throws StatementException, SQLException {
    ObjectName table = trigger.table();
    recorder.add(new Mention.Owner(recorder.lastToken(table.span()), table.name()));
    int event = first(table.span()) - 2 * trigger.columns().size();
    recorder.addList(table.name(), trigger.columns(), event, Way.EVENT);
    scope.addQualified(recorder.row("new", table.name(), false));
    scope.addQualified(recorder.row("old", table.name(), false));
    queries.values(Stream.ofNullable(trigger.when()).toList(), scope);
    for (StatementTree step : trigger.body()) {
      statement(step, scope);
    }
  }

  private void insert(StatementTree.Insert insert, Scope trigger)
      throws StatementException, SQLException {
    StatementTree.Target target = insert.target();
    Scope outer = new Scope(trigger);
    Source row = target(target, outer);
    if (insert.columns().isEmpty()) {
      recorder.addAll(row, target.span(), Way.POSITION);
    } else {
      recorder.addList(target.table(), insert.columns(), end(target.span()) + 1, Way.NAME);
    }
    if (insert.rows() != null) {
      recorder.ignoreLabelsOf(insert.rows());
      queries.query(insert.rows(), outer);
    }
    Scope scope = new Scope(outer);
    scope.add(row, List.of());
    new ResultBinder(queries, scope).bind(insert.returning(), ResultBinder.Kind.LABELLED);
    scope.addQualified(recorder.row("excluded", target.table(), false));
    for (StatementTree.Upsert upsert : insert.upserts()) {
      queries.values(upsert.index(), scope);
      set(target, upsert.assignments(), scope);
      queries.values(upsert.clauses(), scope);
    }
  }

  private void searched(StatementTree.SearchedChange change, Scope trigger)
      throws StatementException, SQLException {
    Scope outer = new Scope(trigger);
    Source row = target(change.target(), outer);
    Scope scope = new Scope(outer);
    FromBinder sources = new FromBinder(queries, change.from(), scope, outer);
    scope.add(row, List.of());
    sources.finish();
    set(change.target(), change.assignments(), scope);
    queries.values(change.clauses(), scope);
    new ResultBinder(queries, scope).bind(change.returning(), ResultBinder.Kind.LABELLED);
  }

  private Source target(StatementTree.Target target, Scope outer)
      throws StatementException, SQLException {
    Span name = recorder.lastToken(target.name().span());
    recorder.add(new Mention.Target(name, target.table()));
    queries.with(target.with(), outer);
    recorder.addAlias(name, target.table(), false);
    return recorder.row(target.alias(), target.table(), true);
  }

  private void set(
      StatementTree.Target target, List<StatementTree.Assignment> assignments, Scope scope)
      throws StatementException, SQLException {
    for (StatementTree.Assignment assignment : assignments) {
      int first = first(assignment.span());
      if (SqlNames.same(target.table(), assignment.qualifier())) {
        recorder.add(new Mention.Qualifier(recorder.token(first), target.table(), false));
      }
      first += assignment.qualifier() != null ? 2 : recorder.words().isSymbol(first, '(') ? 1 : 0;
      recorder.addList(target.table(), assignment.columns(), first, Way.NAME);
      queries.values(List.of(assignment.value()), scope);
    }
  }

  private Scope ownerScope(ObjectName table) throws SQLException {
    recorder.add(new Mention.Owner(recorder.lastToken(table.span()), table.name()));
    Scope scope = new Scope(null);
    scope.add(recorder.row(table.name(), table.name(), true), List.of());
    return scope;
  }

  private void table(Definition.CreateTable table) throws StatementException, SQLException {
    String name = table.head().name().name();
    Scope scope = ownerScope(table.head().name());
    for (Definition.Column column : table.columns()) {
      recorder.addList(name, List.of(column.name()), first(column.span()), Way.NAME);
      for (Constraint constraint : column.constraints()) {
        constraint(name, constraint, scope);
      }
    }
    for (Constraint constraint : table.constraints()) {
      constraint(name, constraint, scope);
    }
  }

  /** A default is left out, since a name in it is a string. */
  private void constraint(String table, Constraint constraint, Scope scope)
      throws StatementException, SQLException {
    if (constraint.rule() instanceof Constraint.Check check) {
      queries.values(List.of(check.condition()), scope);
    } else if (constraint.rule() instanceof Constraint.Generated generated) {
      queries.values(List.of(generated.value()), scope);
    } else if (constraint.rule() instanceof Constraint.PrimaryKey key) {
      queries.values(key.sortKeys(), scope);
    } else if (constraint.rule() instanceof Constraint.Unique key) {
      queries.values(key.sortKeys(), scope);
    } else if (constraint.rule() instanceof Constraint.ForeignKey key) {
      Span parent = key.parent().span();
      // The columns stand before ") REFERENCES".
      int before = first(parent) - 1 - 2 * key.columns().size();
      recorder.addList(table, key.columns(), before, Way.NAME);
      recorder.add(new Mention.Target(recorder.lastToken(parent), key.parent().name()));
      recorder.addList(key.parent().name(), key.parentColumns(), end(parent) + 1, Way.NAME);
    }
  }

  private int first(Span span) {
    return span.firstToken(recorder.words().tokens());
  }

  private int end(Span span) {
    return span.endToken(recorder.words().tokens());
  }
}
