package dev.lockstep.sql.resolve;

import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.catalog.Namespace.Space;
import dev.lockstep.sql.catalog.Routines;
import dev.lockstep.sql.resolve.StatementNames.Name;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Resolves the names in a statement on routines or function triggers, whose tree has no spans. A
 * body stays as it is, because its names are resolved when it is called.
 */
record RoutineNames(StatementNames names, Words words) {
  private static final String[] KINDS = {"FUNCTION", "PROCEDURE", "ROUTINE"};

  /** The words that can follow the first word of a type. */
  private static final String[] AFTER_TYPE = {"PRECISION", "VARYING", "WITH", "WITHOUT", "ARRAY"};

  /** The types that are also likely names of tables. A built-in type comes first. */
  private static final Pattern BUILT_IN_TYPE =
      Pattern.compile("(?i)date|time|timestamp|interval|text|name|character|json|record|trigger");

  RoutineNames(StatementNames names) {
    this(names, names.words);
  }

  void resolve() throws StatementException {
    int kind = 1;
    while (kind < words.size()
        && !words.isOneOf(kind, KINDS)
        && !words.isOneOf(kind, "TRIGGER", "TABLE", "IN")) {
      kind++;
    }
    int name = kind + (words.are(kind + 1, "IF", "EXISTS") ? 3 : 1);
    if (name >= words.size()) {
      return;
    } else if (words.are(kind, "TABLE")) {
      names.use(names.at(name + (words.are(name, "ONLY") ? 1 : 0)), Space.RELATION);
    } else if (words.are(kind, "TRIGGER")) {
      trigger(name);
    } else if (words.are(0, "CREATE")) {
      names.create(names.at(name), false);
      int attributes = result(parameters(words.afterName(name)));
      attributes(attributes);
      bindStandardBody(attributes);
    } else if (words.isOneOf(kind, KINDS)) {
      references(name);
    }
  }

  private void trigger(int name) throws StatementException {
    int on = name + 1;
    while (on < words.size() && !words.are(on, "ON")) {
      on++;
    }
    if (on + 1 >= words.size()) {
      return;
    }
    String table = names.use(names.at(on + 1), Space.RELATION);
    // A trigger in SQLite's style has a stored name.
    if (table != null && words.are(0, "DROP")) {
      String stored = QualifiedName.ofStored(table).sibling(words.unquoted(name)).stored();
      if (names.namespace.exists(Space.TRIGGER, stored)) {
        names.write(names.at(name), stored);
      }
    }
    for (int i = words.afterName(on + 1); i + 2 < words.size(); i++) {
      if (words.are(i, "WHEN") && words.isSymbol(i + 1, '(')) {
        expression(new Words.Range(i + 2, words.close(i + 1)));
        i = words.close(i + 1);
      } else if (words.are(i, "EXECUTE")) {
        String function = names.useOrBuiltIn(names.at(i + 2), Space.ROUTINE);
        if (function != null && Routines.isJoint(function)) {
          Routine meant = names.namespace.schema().routines().withoutInputs(function);
          names.replace(
              names.at(i + 2).tokens(),
              SqlNames.quoted(
                  meant == null ? Routines.partsOf(function).getFirst() : meant.name()));
        }
        return;
      }
    }
  }

  /** Resolves a list such as {@code f(int), g}, and what ALTER says after it. */
  private void references(int first) throws StatementException {
    int at = first - 1;
    String routine;
    do {
      routine = names.use(names.at(at + 1), Space.ROUTINE);
      at = parameters(words.afterName(at + 1));
    } while (words.isSymbol(at, ',') && at + 1 < words.size());
    if (words.are(at, "RENAME", "TO") && at + 2 < words.size()) {
      names.beside(names.at(at + 2), routine);
    }
    attributes(at);
  }

  /** Resolves the parameters in parentheses, if any, and returns the index after them. */
  private int parameters(int open) throws StatementException {
    if (!words.isSymbol(open, '(')) {
      return open;
    }
    int close = words.close(open);
    for (Words.Range parameter : words.items(open + 1, close)) {
      int end = parameter.begin();
      while (end < parameter.end() && !words.are(end, "DEFAULT") && !words.isSymbol(end, '=')) {
        end++;
      }
      int type = afterMode(parameter.begin());
      if (type + 1 < end
          && words.tokens().get(type + 1).isName()
          && !words.isOneOf(type + 1, AFTER_TYPE)) {
        type = afterMode(type + 1);
      }
      if (type < end) {
        type(type);
      }
      expression(new Words.Range(end + 1, parameter.end()));
    }
    return close + 1;
  }

  private int afterMode(int at) {
    return words.isOneOf(at, "IN", "OUT", "INOUT", "VARIADIC") ? afterMode(at + 1) : at;
  }

  private int result(int at) throws StatementException {
    if (words.are(at, "RETURNS", "TABLE")) {
      return parameters(at + 2);
    }
    int type = at + (words.are(at + 1, "SETOF") ? 2 : 1);
    if (words.are(at, "RETURNS") && type < words.size()) {
      type(type);
    }
    return at;
  }

  /** Resolves a type, which may be that of a table's rows or of a column. */
  private void type(int first) throws StatementException {
    int end = first + 1;
    while (words.isSymbol(end, '.') && end + 1 < words.size()) {
      end += 2;
    }
    if (words.isSymbol(end, '%') && words.are(end + 1, "TYPE")) {
      if (end - first > 1) {
        names.use(names.in(new Words.Range(first, end - 2)), Space.RELATION);
      }
      return;
    }
    Name name = names.in(new Words.Range(first, end));
    if (isTable(name.schema(), name.name(), names.namespace)) {
      names.use(name, Space.RELATION);
    } else {
      names.useOrBuiltIn(name, Space.TYPE);
    }
  }

  /** Whether the name of a type means the rows of a table. */
  static boolean isTable(String schema, String name, Namespace namespace) {
    return namespace.find(Space.TYPE, schema, name) == null
        && namespace.find(Space.RELATION, schema, name) != null
        && (schema != null || !BUILT_IN_TYPE.matcher(name).matches());
  }

  private void expression(Words.Range tokens) throws StatementException {
    if (tokens.size() > 0 && tokens.end() <= words.size()) {
      String written = words.text(tokens);
      String resolved = NameResolution.ofExpression(written, names.namespace);
      JointNames.refuseIn(resolved);
      names.replace(tokens, resolved);
    }
  }

  /** The names in a body without quotes keep their meaning, so it gets the present path. */
  private void bindStandardBody(int first) {
    for (int i = first; i < words.size() && !words.are(i, "SET", "SEARCH_PATH"); i++) {
      if (words.are(i, "RETURN") || words.are(i, "BEGIN", "ATOMIC")) {
        names.append(i - 1, " SET search_path TO " + listOf(names.namespace.path()));
        return;
      }
    }
  }

  private static String listOf(List<String> schemas) {
    return schemas.isEmpty()
        ? "''"
        : schemas.stream().map(SqlNames::quoted).collect(Collectors.joining(", "));
  }

  /** Spells out the path in {@code SET search_path FROM CURRENT}. */
  private void attributes(int first) {
    for (int i = first; i < words.size(); i++) {
      if (words.are(i, "SET", "SEARCH_PATH", "FROM", "CURRENT")) {
        List<String> path = names.namespace.options().searchPath().names();
        names.replace(new Words.Range(i + 2, i + 4), "TO " + listOf(path));
      }
    }
  }
}
