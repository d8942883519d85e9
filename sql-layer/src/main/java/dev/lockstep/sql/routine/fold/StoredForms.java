package dev.lockstep.sql.routine.fold;

import dev.lockstep.sql.bind.MentionBinder;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.routine.variable.RoutineCall;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Tells whether the stored form of a view or trigger suits a user. That form has its functions'
 * bodies under {@linkplain Namespace#ofDefinition one path}. So the text is folded both ways, and
 * the results are compared.
 */
final class StoredForms {
  /** Folds something. */
  interface Folding {
    String run() throws StatementException, SQLException;
  }

  /** Begins the outcome of a folding that has failed. */
  private static final String FAILED = "failed: ";

  final Catalog catalog;
  final Translator translator;
  private final Set<List<Object>> underWay = new HashSet<>();

  StoredForms(Catalog catalog, Translator translator) {
    this.catalog = catalog;
    this.translator = translator;
  }

  /** Returns the entries of FROM that name a view whose stored form does not suit the reader. */
  List<QueryTree.Join> unsuitableViews(ParsedStatement statement, CallSites found, Namespace reader)
      throws StatementException, SQLException {
    List<QueryTree.Join> views = new ArrayList<>();
    if (reader.mayDifferFromDefinitions()) {
      for (QueryTree.Join join : found.namedSources) {
        QueryTree.Named named = (QueryTree.Named) join.source();
        SchemaObject view = reader.schema().relation(named.name());
        if (view != null
            && view.kind().isQuery()
            && (named.schema() == null || catalog.isThisSchema(named.schema()))
            && !statement.sql().substring(named.span().end()).stripLeading().startsWith("(")
            && !suits(view, reader)) {
          views.add(join);
        }
      }
    }
    return views;
  }

  boolean suits(SchemaObject object, Namespace user) throws StatementException, SQLException {
    List<Object> key = List.of(object.id(), user.options());
    if (!underWay.add(key)) {
      // On this path, a function of the view reads the view itself.
      return false;
    }
    try {
      return object.parsedWritten() == null
          || catalog.suits(object.id(), user, () -> compare(object, user));
    } finally {
      underWay.remove(key);
    }
  }

  private boolean compare(SchemaObject object, Namespace user)
      throws StatementException, SQLException {
    String table = object.stored().table();
    String wanted = folded(object, user.using(table));
    return wanted.equals(object.writtenText())
        || (wanted.equals(folded(object, user.ofDefinition(table))) && hasTablesOf(wanted, object));
  }

  private String folded(SchemaObject object, Namespace caller)
      throws StatementException, SQLException {
    return outcome(() -> new FunctionFolding(this, false).foldDefinition(object, caller));
  }

  /** A table that is younger than the stored form may hide one that a body used to find. */
  private boolean hasTablesOf(String folded, SchemaObject object)
      throws StatementException, SQLException {
    return folded.startsWith(FAILED)
        || !object.row().hasPresentDialect()
        || MentionBinder.of(ParsedStatement.of(folded, Dialect.EXTENDED), catalog).tables().stream()
            .filter(table -> catalog.namespace().schema().relation(table) != null)
            .allMatch(table -> object.usedNames().contains(SqlNames.lower(table)));
  }

  ParsedStatement textOf(SchemaObject object) throws StatementException {
    String sql = RoutineCall.withPositionalArguments(object.writtenText(), catalog.routines());
    return sql.equals(object.writtenText())
        ? object.parsedWritten()
        : ParsedStatement.of(sql, Dialect.EXTENDED);
  }

  /** Returns the result or the error of a folding, for a comparison. */
  static String outcome(Folding folding) throws StatementException, SQLException {
    try {
      return folding.run();
    } catch (StatementException e) {
      if (e.isGivenUp()) {
        throw e;
      }
      return FAILED + e.error().sqlState();
    }
  }

  /** Returns the error for an object that cannot follow its user's path. */
  static StatementException refusal(String label, String table) {
    String schema = QualifiedName.ofStored(table).schema();
    return Refusal.unsupported(
        ("%s has a function that finds other objects on this search path than on that of the schema"
                + " %s; give the function its own SET search_path")
            .formatted(label, schema));
  }
}
