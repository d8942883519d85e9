package dev.lockstep.cli.dump;

import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.TreeWalker;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds the relations and routines that an object uses. */
final class Dependencies {
  private final DumpedSchema schema;
  private final Map<String, List<DumpedObject>> routines = new TreeMap<>(SqlNames.ORDER);

  Dependencies(DumpedSchema schema) {
    this.schema = schema;
    for (DumpedObject routine : schema.all(Kind.ROUTINE)) {
      routines
          .computeIfAbsent(routine.routineView().routineName(), name -> new ArrayList<>())
          .add(routine);
    }
  }

  /** A call counts as a use of all routines of its name. */
  List<DumpedObject> of(DumpedObject object) throws SQLException {
    Set<String> relations = new TreeSet<>(SqlNames.ORDER);
    Set<String> calls = new TreeSet<>(SqlNames.ORDER);
    if (object.kind() == Kind.VIEW) {
      addCalls(Words.of(object.query().written()), calls);
      addSources(object.query(), relations);
    } else if (object.kind() != Kind.ROUTINE) {
      addCallsOfExpressions(object, calls);
    } else {
      String definition = object.routineView().definition();
      String body = object.routineView().routine().source();
      for (Words words : List.of(Words.of(definition.replace(body, "")), Words.of(body))) {
        addCalls(words, calls);
        addRelations(words, relations);
      }
      // A body has no stored names, and may mean the objects beside its routine.
      String routine = object.routineView().routineName();
      for (Set<String> names : List.of(calls, relations)) {
        names.addAll(names.stream().map(name -> QualifiedName.beside(routine, name)).toList());
      }
      calls.remove(object.routineView().routineName());
    }
    List<DumpedObject> used = new ArrayList<>();
    relations.stream().map(schema::relation).filter(Objects::nonNull).forEach(used::add);
    calls.forEach(name -> used.addAll(routines.getOrDefault(name, List.of())));
    return used;
  }

  private static void addCallsOfExpressions(DumpedObject object, Set<String> calls)
      throws SQLException {
    new TreeWalker<RuntimeException>() {
      @Override
      public void expression(Expression node) {
        if (node.form() == Expression.Form.CALL) {
          calls.add(node.name());
        }
        super.expression(node);
      }
    }.statement(object.tree());
  }

  private static void addCalls(Words words, Set<String> calls) {
    for (int i = 0; i < words.size(); i++) {
      if (words.isSymbol(i + 1, '(')) {
        add(words, i, calls);
      }
    }
  }

  /** Adds a name both with and without its schema, which may be a second name of public. */
  private static void add(Words words, int at, Set<String> names) {
    names.add(words.unquoted(at));
    if (at > 1 && words.isSymbol(at - 1, '.')) {
      names.add(new QualifiedName(words.unquoted(at - 2), words.unquoted(at)).stored());
    }
  }

  private static void addSources(DumpedObject view, Set<String> relations) throws SQLException {
    Set<String> commonTables = new TreeSet<>(SqlNames.ORDER);
    new TreeWalker<RuntimeException>() {
      @Override
      protected void commonTable(QueryTree.CommonTable table) {
        commonTables.add(table.name());
        super.commonTable(table);
      }

      @Override
      protected void join(QueryTree.Join join) {
        if (join.source() instanceof QueryTree.Named named) {
          relations.add(named.name());
        }
        super.join(join);
      }
    }.statement(view.tree());
    relations.removeAll(commonTables);
  }

  /**
   * The statements of a body are only parsed when they run, so this takes the names in the places
   * of relations: in a FROM clause, as a result type, and before {@code %ROWTYPE} or {@code
   * .column%TYPE}.
   */
  private static void addRelations(Words words, Set<String> relations) {
    boolean isInFrom = false;
    for (int i = 1; i < words.size(); i++) {
      isInFrom =
          words.isOneOf(i - 1, "FROM", "JOIN")
              || (isInFrom
                  && !words.isSymbol(i - 1, ';')
                  && !words.isOneOf(i - 1, "SELECT", "WHERE", "GROUP", "ORDER"));
      if (words.isOneOf(i - 1, "FROM", "JOIN", "RETURNS", "SETOF")
          || (isInFrom && words.isSymbol(i - 1, ','))
          || words.isSymbol(i + 1, '%')
          || (words.isSymbol(i + 1, '.') && words.isSymbol(i + 3, '%'))) {
        add(
            words,
            words.isSymbol(i + 1, '.') && !words.isSymbol(i + 3, '%') ? i + 2 : i,
            relations);
      }
    }
  }
}
