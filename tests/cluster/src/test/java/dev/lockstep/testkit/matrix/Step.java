package dev.lockstep.testkit.matrix;

import java.util.List;
import java.util.stream.Stream;

/**
 * What one user sends. No setting or transaction outlasts a step, so any step can be left out.
 *
 * @param settings SET statements, which run first
 */
record Step(String user, Door door, Form form, List<String> settings, List<Sql> statements) {
  static final String SUPERUSER = "boss";

  /** A semicolon outside a body. */
  private static final String BETWEEN_STATEMENTS = "; (?=[^$]*(\\$\\$[^$]*\\$\\$[^$]*)*$)";

  /** How the step reaches Lockstep. */
  enum Door {
    JDBC,
    HTTP
  }

  /** How the statements are sent. The first that fails ends the step, and undoes it. */
  enum Form {
    /** One statement in autocommit. */
    ALONE,
    /** One statement, on a new connection. */
    AFTER_LOGIN,
    /** All statements in one text, with one outcome. Only JDBC makes that a transaction. */
    ONE_TEXT,
    COMMITTED,
    ROLLED_BACK
  }

  record Sql(Kind kind, String text) {}

  static Step of(String user, String sql) {
    return new Step(user, Door.JDBC, Form.ALONE, List.of(), List.of(new Sql(Kind.SETUP, sql)));
  }

  static Step bySuperuser(String... statements) {
    List<Sql> all = Stream.of(statements).map(sql -> new Sql(Kind.SETUP, sql)).toList();
    return new Step(SUPERUSER, Door.JDBC, Form.ONE_TEXT, List.of(), all);
  }

  /** Reads lines such as {@link #toString} prints. Door and form may be left out. */
  static List<Step> parse(String script) {
    return script.lines().filter(line -> !line.matches("(--.*)?")).map(Step::parseLine).toList();
  }

  private static Step parseLine(String line) {
    String[] parts = line.split(": ", 2);
    String[] head = parts[0].split(" ", -1);
    List<String> all = List.of(parts[1].split(BETWEEN_STATEMENTS, -1));
    List<String> settings = all.stream().takeWhile(sql -> sql.matches("SET (?!LOCAL).*")).toList();
    List<Sql> statements =
        all.stream().skip(settings.size()).map(sql -> new Sql(Kind.SETUP, sql)).toList();
    return head.length > 1
        ? new Step(head[0], Door.valueOf(head[1]), Form.valueOf(head[2]), settings, statements)
        : new Step(
            head[0],
            Door.JDBC,
            statements.size() > 1 ? Form.ONE_TEXT : Form.ALONE,
            settings,
            statements);
  }

  Step with(List<Sql> others) {
    return new Step(user, door, form, settings, List.copyOf(others));
  }

  List<String> texts() {
    return statements.stream().map(Sql::text).toList();
  }

  @Override
  public String toString() {
    String before = settings.isEmpty() ? "" : String.join("; ", settings) + "; ";
    return "%s %s %s: %s%s".formatted(user, door, form, before, String.join("; ", texts()));
  }
}
