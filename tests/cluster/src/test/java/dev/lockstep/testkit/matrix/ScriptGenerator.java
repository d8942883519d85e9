package dev.lockstep.testkit.matrix;

import dev.lockstep.testkit.matrix.Catalog.Entry;
import dev.lockstep.testkit.matrix.Step.Door;
import dev.lockstep.testkit.matrix.Step.Form;
import dev.lockstep.testkit.matrix.Step.Sql;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Generates steps for the objects that PostgreSQL has, and has each one run at once. After a denial
 * it often grants a privilege and tries again, so that it finds the least rights that suffice.
 */
final class ScriptGenerator {
  /** Runs a step in both databases, and returns PostgreSQL's outcome. */
  interface Runner {
    Outcome run(Step step);
  }

  private static final List<Kind> KINDS =
      Stream.of(Kind.values())
          .flatMap(kind -> Collections.nCopies(kind.weight, kind).stream())
          .toList();

  /** What a script begins with, so that there is something to use. */
  private static final List<Kind> FIRST =
      Stream.of(
              Collections.nCopies(2, Kind.CREATE_SCHEMA),
              Collections.nCopies(5, Kind.CREATE_TABLE),
              List.of(Kind.CREATE_SEQUENCE, Kind.CREATE_TYPE, Kind.CREATE_VIEW),
              List.of(Kind.CREATE_FUNCTION, Kind.CREATE_PROCEDURE, Kind.CREATE_MATERIALIZED_VIEW),
              Collections.nCopies(2, Kind.CREATE_TRIGGER_FUNCTION),
              Collections.nCopies(3, Kind.CREATE_TRIGGER),
              List.of(Kind.CREATE_TRIGGER_ON_VIEW))
          .flatMap(List::stream)
          .toList();

  private static final Pattern DENIAL = Pattern.compile("permission denied for [a-z ]+ (\\w+)$");

  /** The superuser repeats these after a user has tried. */
  private static final Set<Kind> FOR_SUPERUSERS =
      Set.of(
          Kind.CREATE_ROLE,
          Kind.ALTER_ROLE,
          Kind.DROP_ROLE,
          Kind.MEMBERSHIP,
          Kind.GRANT_ON_DATABASE,
          Kind.REASSIGN_OWNED);

  private static final int GRANTS_MAX = 4;

  private final Choices c;
  private final PostgresDatabase postgres;
  private final Runner runner;
  private final Set<Kind> allowed = EnumSet.noneOf(Kind.class);
  private final Set<Kind> denied = EnumSet.noneOf(Kind.class);
  private Catalog catalog;

  /**
   * Prepares a script.
   *
   * @param runner runs a step, and returns PostgreSQL's last outcome
   */
  ScriptGenerator(long seed, PostgresDatabase postgres, Runner runner) {
    this.c = new Choices(seed);
    this.postgres = postgres;
    this.runner = runner;
  }

  /** Returns the step that every script needs. */
  static Step users() {
    List<String> statements = new ArrayList<>();
    for (String user : Stream.concat(Choices.USERS.stream(), Stream.of(Choices.GUEST)).toList()) {
      statements.add("CREATE USER %s PASSWORD '%s'".formatted(user, Database.PASSWORD));
    }
    String users = String.join(", ", Choices.USERS);
    statements.add("GRANT CONNECT ON DATABASE %s TO %s".formatted(PostgresDatabase.NAME, users));
    return Step.bySuperuser(statements.toArray(String[]::new));
  }

  /** Generates each kind of statement as often as its weight says, and then reads all rows. */
  void run() {
    run(Step.bySuperuser("CREATE ROLE r0", "CREATE ROLE r1", "GRANT r0 TO ann, bob"));
    for (Kind kind : FIRST) {
      round(kind, 100);
    }
    for (Kind kind : c.shuffled(KINDS)) {
      round(kind, 60);
    }
    // A second chance for the kinds that were only allowed, or only denied.
    for (Kind kind : KINDS.stream().distinct().toList()) {
      for (int i = 0; i < 2 && !(allowed.contains(kind) && denied.contains(kind)); i++) {
        round(kind, allowed.contains(kind) ? 0 : 100);
      }
    }
    for (Entry table : catalog.all(Uses.READABLE)) {
      runner.run(Step.of(Step.SUPERUSER, "SELECT id, n FROM " + table));
    }
  }

  private void round(Kind kind, int percentGranted) {
    Step step = stepOf(kind);
    if (step == null) {
      return;
    }
    if (kind == Kind.DROP_ROLE) {
      // PostgreSQL drops no role that has a privilege.
      String role = c.chosen().getFirst().name();
      run(Step.bySuperuser("REASSIGN OWNED BY " + role + " TO ann", "DROP OWNED BY " + role));
    }
    Outcome outcome = run(step);
    if (outcome.isDenied() && FOR_SUPERUSERS.contains(kind)) {
      run(
          new Step(
              Step.SUPERUSER, step.door(), Form.ALONE, List.of(), step.statements().subList(0, 1)));
      return;
    }
    for (int i = 0; i < GRANTS_MAX && outcome.isDenied() && c.chance(percentGranted); i++) {
      String grant = grantAfter(outcome, step);
      if (grant == null) {
        return;
      }
      run(Step.of(Step.SUPERUSER, grant));
      outcome = run(step);
    }
  }

  private Outcome run(Step step) {
    Outcome outcome = runner.run(step);
    if (step.statements().size() == 1 && (outcome.isAllowed() || outcome.isDenied())) {
      (outcome.isAllowed() ? allowed : denied).add(step.statements().getFirst().kind());
    }
    if (outcome.isAllowed() && step.form() != Form.ROLLED_BACK) {
      catalog = postgres.catalog();
      catalog.grantsForKeys().forEach(grant -> runner.run(Step.of(Step.SUPERUSER, grant)));
      if (step.texts().stream().anyMatch(sql -> sql.matches("(DELETE|TRUNCATE|CREATE TABLE).*"))) {
        refill();
      }
    }
    return outcome;
  }

  /** Gives each table its row 1, whose parent is row 1. */
  private void refill() {
    catalog.all(Catalog.TABLE).stream()
        .sorted(Comparator.comparingInt(Entry::rank))
        .filter(table -> !postgres.hasFirstRow(table))
        .forEach(table -> runner.run(refillOf(table)));
  }

  private Step refillOf(Entry table) {
    String insert =
        "INSERT INTO %s (id, n, parent) VALUES (1, %d, 1)".formatted(table, table.rank());
    return catalog.all(Catalog.TRIGGER).stream().noneMatch(x -> x.detail().equals(table.name()))
        ? Step.of(Step.SUPERUSER, insert)
        : Step.bySuperuser(
            "ALTER TABLE " + table + " DISABLE TRIGGER USER",
            insert,
            "ALTER TABLE " + table + " ENABLE TRIGGER USER");
  }

  /** Returns null if no statement of this kind is possible. */
  private Step stepOf(Kind kind) {
    Door door = c.chance(35) ? Door.HTTP : Door.JDBC;
    c.begin(catalog, List.of());
    List<String> path = c.chance(25) ? List.of(c.schema(), c.schema()) : List.of("public");
    Sql first = statementOf(kind, catalog, path);
    if (first == null) {
      return null;
    } else if (kind == Kind.LOGIN) {
      return new Step(Choices.GUEST, door, Form.AFTER_LOGIN, List.of(), List.of(first));
    }
    List<String> settings = new ArrayList<>();
    if (!path.equals(List.of("public"))) {
      settings.add("SET search_path = " + String.join(", ", path));
    }
    String actor = actorFor(kind);
    String user = actor;
    if (!actor.equals(Step.SUPERUSER) && (!Choices.USERS.contains(actor) || c.chance(8))) {
      user = c.chance(50) ? Step.SUPERUSER : c.oneOf(Choices.USERS);
      settings.add("SET ROLE " + actor);
    }
    boolean isAlone = kind == Kind.DROP_ROLE || (kind != Kind.SET_ROLE && c.chance(70));
    Form form = isAlone ? Form.ALONE : formOfSeveral(door);
    Step step = new Step(user, door, form, settings, List.of(first));
    return form == Form.ALONE ? step : extended(extended(step, path), path);
  }

  private Form formOfSeveral(Door door) {
    return door == Door.JDBC && c.chance(40)
        ? Form.ONE_TEXT
        : c.chance(70) ? Form.COMMITTED : Form.ROLLED_BACK;
  }

  /** Prefers those who have a chance, such as an object's owner. */
  private String actorFor(Kind kind) {
    if (!FOR_SUPERUSERS.contains(kind) && c.chance(12)) {
      return Step.SUPERUSER;
    } else if (!c.chosen().isEmpty() && c.chance(45)) {
      return c.chosen().getFirst().owner();
    }
    return c.chance(10) ? c.role() : c.oneOf(Choices.USERS);
  }

  /** Adds a statement, which may use what the step has created so far. */
  private Step extended(Step step, List<String> path) {
    // After these, a table may lack its first row.
    if (step.texts().getLast().matches("(DELETE|TRUNCATE).*")) {
      return step;
    }
    Catalog then = postgres.catalogAfter(step);
    Kind kind = c.oneOf(KINDS);
    boolean fits =
        then != null
            && then.grantsForKeys().isEmpty()
            && kind != Kind.LOGIN
            && kind != Kind.DROP_ROLE;
    Sql next = !fits ? null : statementOf(kind, then, path);
    return next == null
        ? step
        : step.with(Stream.concat(step.statements().stream(), Stream.of(next)).toList());
  }

  private Sql statementOf(Kind kind, Catalog objects, List<String> path) {
    for (int attempt = 0; attempt < 5; attempt++) {
      c.begin(objects, path);
      try {
        return new Sql(kind, kind.generator.apply(c));
      } catch (Choices.NoSuchObject _) {
        // Another form may need other objects.
      }
    }
    return null;
  }

  /** Returns a grant on the object that PostgreSQL's error names, or null. */
  private String grantAfter(Outcome denial, Step step) {
    Matcher error = DENIAL.matcher(denial.detail());
    if (!error.find()) {
      return null;
    }
    String name = error.group(1);
    String role =
        step.settings().stream()
            .filter(setting -> setting.startsWith("SET ROLE "))
            .map(setting -> setting.substring("SET ROLE ".length()))
            .findFirst()
            .orElse(step.user());
    // The right may be lacking to the owner of a view or a definer.
    String to = " TO " + (c.chance(85) ? role : "PUBLIC");
    if (name.equals(PostgresDatabase.NAME)) {
      return step.form() == Form.AFTER_LOGIN ? null : "GRANT CREATE ON DATABASE " + name + to;
    } else if (name.equals("public")) {
      return "GRANT " + c.oneOf("USAGE", "CREATE", "ALL") + " ON SCHEMA public" + to;
    }
    List<Entry> named = catalog.entries().stream().filter(e -> e.name().equals(name)).toList();
    if (named.isEmpty() || named.getFirst().is(Catalog.ENUM + Catalog.DOMAIN)) {
      return null;
    }
    Entry object = c.oneOf(named);
    String sort = object.is(Uses.READABLE) ? "TABLE" : object.keyword();
    String verb = step.texts().getLast().split(" ", -1)[0].toUpperCase(Locale.ROOT);
    String privileges =
        sort.equals("TABLE") && verb.matches("SELECT|INSERT|UPDATE|DELETE|TRUNCATE") && c.chance(50)
            ? verb
            : Grants.privilegesOn(c, sort);
    String parentheses = object.is(Definitions.ROUTINES) ? "()" : "";
    return "GRANT %s ON %s %s%s%s".formatted(privileges, sort, object, parentheses, to);
  }
}
