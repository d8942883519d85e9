package dev.lockstep.sql.facts.determinism;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.LockFunction;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.StatementKind;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Refuses statements based on their SQL text, for problems that the compiled bytecode does not
 * reveal.
 */
public final class TextRules {

  private static final String PRAGMA_PREFIX = "pragma_";
  private static final Pattern STATISTICS = Pattern.compile("sqlite_stat\\d");

  private TextRules() {}

  public static void check(StatementShape shape) throws StatementException {
    checkFirstWord(shape);
    checkNames(shape);
    checkConflictClause(shape);
    if (shape.kind() == StatementKind.DDL) {
      checkDefinedName(shape);
      checkNameIsNotIf(shape);
      DateRules.check(shape);
    }
  }

  private static void checkFirstWord(StatementShape shape) throws StatementException {
    switch (shape.word(0)) {
      case "ATTACH", "DETACH" ->
          throw Refusal.unsupported(
              shape.word(0) + " is not supported; connect to the other database instead");
      case "CREATE" -> {
        if (shape.word(1).startsWith("TEMP")) {
          throw temporary();
        }
      }
      // The analysis puts EXPLAIN in front, which would make QUERY PLAN PRAGMA … valid.
      case "QUERY" ->
          throw Refusal.of(Refusal.SYNTAX, "near \"" + shape.text(0) + "\": syntax error");
      case "EXPLAIN" -> {
        int statement = shape.word(1).equals("QUERY") && shape.word(2).equals("PLAN") ? 3 : 1;
        if (shape.word(statement).equals("PRAGMA")) {
          throw Refusal.unsupported(
              "a PRAGMA cannot be explained, because SQLite executes it while compiling");
        }
      }
      case "VACUUM" -> {
        if (shape.tokens().stream().anyMatch(token -> token.isWord(shape.sql(), "INTO"))) {
          throw Refusal.unsupported("VACUUM INTO is not supported; use 'lockstep backup'");
        }
      }
      default -> {}
    }
  }

  public static StatementException temporary() {
    return Refusal.unsupported(
        "this use of temporary objects is not supported; only tables, views and their indexes can"
            + " be temporary");
  }

  private static void checkNames(StatementShape shape) throws StatementException {
    boolean definition = shape.kind() == StatementKind.DDL;
    for (int i = 0; i < shape.tokens().size(); i++) {
      SqlToken token = shape.tokens().get(i);
      if (token.type() == SqlToken.Type.WORD && shape.sql().startsWith("\ufeff", token.end())) {
        // SQLite would read one longer name where these rules see a keyword.
        throw Refusal.of(
            Refusal.SYNTAX,
            "a byte order mark follows "
                + token.unquoted(shape.sql())
                + "; remove it, or quote the name");
      }
      boolean string = token.type() == SqlToken.Type.STRING;
      if (token.isName() || (definition && string)) {
        String name = SqlNames.lower(token.unquoted(shape.sql()));
        // In DDL, an internal table's name may be embedded in a longer token, as in the content=…
        // option of a full-text table.
        if (definition
            ? name.contains(InternalTables.PREFIX)
            : name.startsWith(InternalTables.PREFIX)) {
          throw internal();
        }
        // Reject these forbidden tables by name in DDL. In a query they are detected in the
        // compiled bytecode, but SQLite does not compile the body of a view or trigger until it is
        // used.
        if (definition && name.equals("pragma_optimize")) {
          throw optimize();
        }
        if (definition && STATISTICS.matcher(name).matches() && isName(shape, i)) {
          throw statistics();
        }
      }
    }
  }

  /**
   * Refuses names that start with {@code pragma_}. They would shadow the built-in tables through
   * which tools, drivers and nodes read the schema.
   */
  private static void checkDefinedName(StatementShape shape) throws StatementException {
    if (SqlNames.lower(definedName(shape)).startsWith(PRAGMA_PREFIX)) {
      throw Refusal.notAllowed(
          "names that begin with " + PRAGMA_PREFIX + " are reserved for SQLite's own tables");
    }
  }

  /** SQLite stores {@code CREATE TABLE main.if} without its schema, and then cannot parse it. */
  private static void checkNameIsNotIf(StatementShape shape) throws StatementException {
    int first = Set.of("UNIQUE", "VIRTUAL").contains(shape.word(1)) ? 3 : 2;
    int name = shape.word(first + 2).equals("EXISTS") ? first + 3 : first;
    name += shape.isSymbol(name + 1, '.') ? 2 : 0;
    if (shape.word(0).equals("CREATE") && name > first && shape.word(name).equals("IF")) {
      throw Refusal.of(Refusal.SYNTAX, "the name " + shape.text(name) + " needs quotes");
    }
  }

  /**
   * Whether a DDL statement only creates an object other than a virtual table or feed, and changes
   * no existing object.
   */
  public static boolean onlyAdds(StatementShape definition) {
    return definition.word(0).equals("CREATE")
        && !definition.word(1).equals("VIRTUAL")
        && !definition.word(1).equals("FEED");
  }

  /**
   * Returns the name that a CREATE or RENAME gives to a table or view, or an empty string for other
   * statements.
   */
  public static String definedName(StatementShape shape) {
    if (shape.word(0).equals("ALTER")) {
      for (int i = 1; i < shape.tokens().size(); i++) {
        if (shape.word(i).equals("RENAME") && shape.word(i + 1).equals("TO")) {
          return shape.text(i + 2);
        }
      }
      return "";
    }
    int object = shape.word(1).equals("VIRTUAL") ? 2 : 1;
    if (!shape.word(0).equals("CREATE")
        || (!shape.word(object).equals("TABLE") && !shape.word(object).equals("VIEW"))) {
      return "";
    }
    int name = object + 1;
    if (shape.word(name).equals("IF") && shape.word(name + 1).equals("NOT")) {
      name += 3;
    }
    return shape.text(shape.isSymbol(name + 1, '.') ? name + 2 : name);
  }

  static StatementException optimize() {
    return Refusal.unsupported("pragma_optimize is not supported; use ANALYZE");
  }

  public static StatementException lock() {
    return Refusal.unsupported(
        LockFunction.LOCK
            + "() and "
            + LockFunction.UNLOCK
            + "() can only be called by a SELECT that does nothing else: take the lock first");
  }

  public static StatementException internal() {
    return Refusal.notAllowed(
        "names that begin with " + InternalTables.PREFIX + " are reserved for Lockstep");
  }

  public static StatementException statistics() {
    return Refusal.notAllowed("the planner's statistics cannot be changed directly; use ANALYZE");
  }

  /**
   * Refuses DDL on shadow tables, the ordinary tables in which a virtual table such as FTS5 stores
   * its data. SQLite's defensive mode protects them too. If their content is not as expected, the
   * virtual table reports corruption or crashes the process.
   *
   * @param names the shadow tables' names in lower case
   */
  public static void checkShadow(StatementShape shape, Set<String> names)
      throws StatementException {
    if (names.isEmpty() || shape.kind() != StatementKind.DDL) {
      return;
    }
    String object = shape.word(1).equals("UNIQUE") ? shape.word(2) : shape.word(1);
    if (shape.word(0).equals("CREATE") && !object.equals("INDEX") && !object.equals("TRIGGER")) {
      return;
    }
    for (int i = 0; i < shape.tokens().size(); i++) {
      if (isName(shape, i)
          && names.contains(SqlNames.lower(shape.text(i)))
          && !isColumn(shape, i)) {
        throw shadow();
      }
    }
  }

  /** Whether a name in DDL stands where it cannot be the table that the statement changes. */
  private static boolean isColumn(StatementShape definition, int at) {
    return definition.isSymbol(at - 1, '(')
        || (definition.isSymbol(at - 1, ',') && definition.word(0).equals("CREATE"))
        || Set.of("ADD", "DROP", "COLUMN", "SET", "OF", "WHERE").contains(definition.word(at - 1))
        || (definition.isSymbol(at - 1, '.')
            && Set.of("NEW", "OLD").contains(definition.word(at - 2)));
  }

  /** Whether a token of DDL is a name. SQLite also takes a string for the name of a table. */
  private static boolean isName(StatementShape definition, int at) {
    return definition.tokens().get(at).isName()
        || (at > 0
            && (definition.isSymbol(at - 1, '.')
                || Set.of("TABLE", "EXISTS", "ON").contains(definition.word(at - 1))));
  }

  public static StatementException shadow() {
    return Refusal.notAllowed(
        "the internal tables of a virtual table cannot be changed; change the virtual table"
            + " instead");
  }

  /**
   * Refuses the ROLLBACK conflict resolution in all its forms: OR ROLLBACK, ON CONFLICT ROLLBACK
   * and RAISE(ROLLBACK, …).
   */
  private static void checkConflictClause(StatementShape shape) throws StatementException {
    for (int i = 0; i < shape.tokens().size(); i++) {
      String word = shape.word(i);
      boolean verb = word.equals("INSERT") || word.equals("UPDATE");
      boolean rollback =
          (verb && shape.word(i + 1).equals("OR") && shape.word(i + 2).equals("ROLLBACK"))
              || (word.equals("CONFLICT") && shape.word(i + 1).equals("ROLLBACK"))
              || (word.equals("RAISE")
                  && shape.isSymbol(i + 1, '(')
                  && shape.word(i + 2).equals("ROLLBACK"));
      if (rollback) {
        throw rollback();
      }
    }
  }

  public static StatementException rollback() {
    return Refusal.unsupported(
        "conflict resolution ROLLBACK is not supported, because it could also undo statements of"
            + " other clients; use ABORT and roll back");
  }
}
