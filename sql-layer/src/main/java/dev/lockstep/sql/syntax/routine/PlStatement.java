package dev.lockstep.sql.syntax.routine;

import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A statement in a routine's body. Expressions and SQL are texts without comments at their ends, in
 * which dollar quotes have become ordinary strings. Variables and {@code $1} stand as written. An
 * expression is whatever may follow SELECT, so it can have a FROM clause. Absent parts are null,
 * and absent lists are empty. {@code NULL;} leaves no statement.
 */
public sealed interface PlStatement {
  /** Returns the line in the body, counted from 1 as in PostgreSQL's messages. */
  int line();

  /** Returns the statements directly inside this one, of all branches and handlers. */
  default List<PlStatement> children() {
    return List.of();
  }

  /** Returns this statement and all inside it, in the order of the text. */
  default List<PlStatement> flattened() {
    List<PlStatement> all = new ArrayList<>(List.of(this));
    children().forEach(child -> all.addAll(child.flattened()));
    return all;
  }

  /** Returns the text from EXECUTE on, if this is such a statement or loop; else null. */
  default String execute() {
    String sql = this instanceof ForQuery loop ? loop.query() : "";
    sql = this instanceof Sql statement ? statement.sql() : sql;
    return Words.of(sql).are(0, "EXECUTE") ? sql : null;
  }

  /** An entry of DECLARE. */
  sealed interface Declaration {
    default boolean isCursor() {
      return this instanceof Cursor
          || (this instanceof Variable variable && variable.type().isCursor());
    }

    int line();

    String name();
  }

  record Variable(
      int line,
      String name,
      RoutineType type,
      boolean isConstant,
      boolean isNotNull,
      String initial)
      implements Declaration {}

  /** {@code name CURSOR (parameters) FOR query}. */
  record Cursor(int line, String name, List<Variable> parameters, String query)
      implements Declaration {}

  /** {@code name ALIAS FOR target}, where the target is a name or such as {@code $1}. */
  record Alias(int line, String name, String target) implements Declaration {}

  /**
   * What is assigned to.
   *
   * @param path such as [x], [$1], [new, price] or [label, x]
   * @param subscript the index of an array's element
   */
  record Target(List<String> path, String subscript) {}

  /**
   * A WHEN of EXCEPTION.
   *
   * @param sqlStates the codes of its conditions, or {@link #OTHERS}. A code that ends with 000
   *     stands for its class
   */
  record Handler(int line, List<String> sqlStates, List<PlStatement> body) {
    public static final String OTHERS = "OTHERS";
  }

  /**
   * A branch of IF or CASE. After {@code CASE x}, the condition is the list for {@code x IN (…)}.
   */
  record Branch(int line, String condition, List<PlStatement> body) {}

  /** An assignment of GET DIAGNOSTICS. The item is in upper case, such as ROW_COUNT. */
  record Diagnostic(Target target, String item) {}

  enum Level {
    DEBUG,
    LOG,
    INFO,
    NOTICE,
    WARNING,
    EXCEPTION
  }

  record Block(
      int line,
      String label,
      List<Declaration> declarations,
      List<PlStatement> body,
      List<Handler> handlers)
      implements PlStatement {
    @Override
    public List<PlStatement> children() {
      List<PlStatement> all = new ArrayList<>(body);
      handlers.forEach(handler -> all.addAll(handler.body()));
      return all;
    }
  }

  record Assign(int line, Target target, String value) implements PlStatement {}

  record If(int line, List<Branch> branches, List<PlStatement> otherwise) implements PlStatement {
    @Override
    public List<PlStatement> children() {
      return bodies(branches, otherwise);
    }
  }

  /** CASE. Without ELSE, {@code otherwise} is null, and finding no branch is an error. */
  record Case(int line, String subject, List<Branch> branches, List<PlStatement> otherwise)
      implements PlStatement {
    @Override
    public List<PlStatement> children() {
      return bodies(branches, otherwise == null ? List.of() : otherwise);
    }
  }

  /** Any loop. */
  sealed interface Loop extends PlStatement {
    String label();

    List<PlStatement> body();

    @Override
    default List<PlStatement> children() {
      return body();
    }
  }

  /** WHILE, or a plain LOOP if there is no condition. */
  record While(int line, String label, String condition, List<PlStatement> body) implements Loop {}

  record ForRange(
      int line,
      String label,
      String variable,
      boolean isReverse,
      String from,
      String to,
      String step,
      List<PlStatement> body)
      implements Loop {}

  /** FOR over rows. The query may also be an EXECUTE, or a cursor with its arguments. */
  record ForQuery(
      int line, String label, List<Target> targets, String query, List<PlStatement> body)
      implements Loop {}

  record ForEach(int line, String label, Target target, String array, List<PlStatement> body)
      implements Loop {}

  /** EXIT or CONTINUE. The parser has checked that its loop or block exists. */
  record Exit(int line, boolean isContinue, String label, String condition)
      implements PlStatement {}

  record Return(int line, String value) implements PlStatement {}

  record ReturnNext(int line, String value) implements PlStatement {}

  record ReturnQuery(int line, String query) implements PlStatement {}

  /**
   * RAISE.
   *
   * @param sqlState the code of a named condition or of SQLSTATE '…'
   * @param condition that name or code as written, which is the default message
   * @param format the value of the string, which has one % for each argument, and %% for itself
   * @param options the expressions of USING, by upper-case names such as ERRCODE and MESSAGE
   */
  record Raise(
      int line,
      Level level,
      String sqlState,
      String condition,
      String format,
      List<String> arguments,
      Map<String, String> options)
      implements PlStatement {}

  /** {@code RAISE;}, which raises a handler's error again. */
  record Reraise(int line) implements PlStatement {}

  record Assert(int line, String condition, String message) implements PlStatement {}

  record GetDiagnostics(int line, boolean isStacked, List<Diagnostic> items)
      implements PlStatement {}

  /** PERFORM. The query has SELECT in place of that word. */
  record Perform(int line, String query) implements PlStatement {}

  /**
   * A query, a change, a CALL, a definition, an EXECUTE, or a statement on a cursor.
   *
   * @param keyword the first token in upper case
   * @param sql the text without its INTO clause
   */
  record Sql(int line, String keyword, String sql, List<Target> into, boolean isStrict)
      implements PlStatement {}

  private static List<PlStatement> bodies(List<Branch> branches, List<PlStatement> otherwise) {
    List<PlStatement> all = new ArrayList<>();
    branches.forEach(branch -> all.addAll(branch.body()));
    all.addAll(otherwise);
    return all;
  }
}
