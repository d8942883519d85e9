package dev.lockstep.sql.routine.step;

import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.catalog.SearchPath;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.pipeline.statement.RoutineRights;
import dev.lockstep.sql.runtime.access.AccessRow;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** What the routines of one request share: the transaction, the settings, and the call stack. */
final class Session {
  private static final int DEPTH_MAX = 32;

  /** These would end or undo the transaction that makes the call atomic. */
  private static final String[] OF_TRANSACTIONS = {
    "BEGIN", "START", "COMMIT", "END", "ROLLBACK", "ABORT", "SAVEPOINT", "RELEASE"
  };

  private static final String ROLE = "role";

  /** Work that may fail as a statement does. */
  interface Work<T> {
    T run() throws StatementException;
  }

  final StepClient client;
  final Errors errors = new Errors();
  private final boolean endsTransaction;
  private Settings settings = Settings.UNCHANGED;

  /** The owner of the innermost SECURITY DEFINER routine, or null. */
  private String definer;

  private int depth;

  /** How often SET has changed the search path. */
  private int pathChanges;

  Session(StepClient client, boolean endsTransaction) {
    this.client = client;
    this.endsTransaction = endsTransaction;
  }

  <T> T lookUp(StepClient.Lookup<T> lookup) throws StatementException {
    return client.lookUp(new StepClient.Context(settings.values(), definer), lookup);
  }

  /** Runs a statement without parameters, whose names are as a client would write them. */
  Table run(String sql) throws StatementException {
    return run(step(sql, List.of()));
  }

  Table run(StepClient.Step step) throws StatementException {
    try {
      return Table.of(client.run(step));
    } catch (StatementException e) {
      throw errors.ofStatement(step.sql(), e);
    }
  }

  /** Returns the step for a statement. */
  StepClient.Step step(String sql, List<Integer> parameters) throws StatementException {
    Words words = Words.of(sql);
    if (words.isOneOf(0, OF_TRANSACTIONS)) {
      throw Refusal.unsupported(
          SqlNames.upper(words.text(0, 1))
              + " in or beside a routine is not supported; a call is atomic, and EXCEPTION undoes"
              + " a block");
    }
    return new StepClient.Step(sql, parameters, new StepClient.Context(settings.values(), definer));
  }

  /** Runs the work, and undoes its statements and settings if it fails. */
  <T> T atomically(Work<T> work) throws StatementException {
    Settings before = settings;
    control("SAVEPOINT");
    T result;
    try {
      result = work.run();
    } catch (StatementException e) {
      settings = before;
      control("ROLLBACK TO");
      control("RELEASE");
      throw e;
    }
    control("RELEASE");
    return result;
  }

  private void control(String verb) throws StatementException {
    client.run(
        new StepClient.Step(verb + " routine_block", List.of(), StepClient.Context.OF_CLIENT));
  }

  /** Runs a routine's body with its rights and its search path. */
  <T> T inside(Routine routine, Work<T> body) throws StatementException {
    if (depth == DEPTH_MAX) {
      throw Refusal.of(
          SqlState.STATEMENT_TOO_COMPLEX,
          "stack depth limit exceeded: calls nest " + DEPTH_MAX + " deep at most");
    }
    Settings before = settings;
    String outer = definer;
    int changes = pathChanges;
    String path = lookUp((catalog, translator) -> otherPathOf(routine, catalog.namespace()));
    settings = path == null ? settings : settings.with(SearchPath.SETTING, path, false);
    if (routine.isSecurityDefiner()) {
      actAsOwnerOf(routine);
    }
    depth++;
    try {
      return body.run();
    } finally {
      depth--;
      definer = outer;
      settings = settings.restored(ROLE, before);
      boolean hasOwnPath =
          routine.searchPath() != null && !routine.searchPath().contains(SearchPath.CALLER);
      if (hasOwnPath || changes == pathChanges) {
        settings = settings.restored(SearchPath.SETTING, before);
        pathChanges = changes;
      }
    }
  }

  private void actAsOwnerOf(Routine routine) throws StatementException {
    String id =
        lookUp((catalog, _) -> {
          if (catalog.routines().named(routine.name()).stream()
              .noneMatch(each -> each.sql().equals(routine.sql()))) {
            throw Refusal.of(
                SqlState.UNDEFINED_FUNCTION, routine.name() + " was changed while it was called");
          }
          return new RoutineRights(catalog.namespace().schema()).idOf(routine);
        });
    definer = client.ownerOf(id);
    if (!definer.equals(AccessRow.BUILT_IN_OWNER)) {
      settings = settings.with(ROLE, definer, false);
    }
  }

  private static String otherPathOf(Routine routine, Namespace caller) {
    List<String> path = caller.inside(routine).options().searchPath().names();
    return path.equals(caller.options().searchPath().names())
        ? null
        : path.stream().map(SqlNames::quoted).collect(Collectors.joining(", "));
  }

  void require(RequiredRights rights) throws StatementException {
    client.require(rights, new StepClient.Context(settings.values(), definer));
  }

  /** Applies a change, or returns false if the setting is one that a node judges. */
  boolean set(Settings.Change change) throws StatementException {
    if (change.name().equals(ROLE)) {
      throw Refusal.unsupported("a routine cannot change the role; make it SECURITY DEFINER");
    } else if (!change.hasEffect()) {
      return false;
    } else if (change.name().startsWith("lockstep.")) {
      throw Refusal.unsupported("a routine cannot change " + change.name());
    } else if (change.value() == null && !change.name().contains(".")) {
      throw Refusal.unsupported(
          "a routine cannot reset " + change.name() + "; name the value that it shall have");
    }
    String value = Objects.requireNonNullElse(change.value(), "");
    settings = settings.with(change.name(), value, !(change.isLocal() && endsTransaction));
    pathChanges += change.name().equals(SearchPath.SETTING) ? 1 : 0;
    return true;
  }

  /** Refuses a request that leaves a setting changed, since the driver would not learn of it. */
  void requireSettingsRestored() throws StatementException {
    Settings changed = settings;
    settings = Settings.UNCHANGED;
    for (String name : changed.lasting()) {
      Value original =
          run("SELECT coalesce(current_setting(" + Words.string(name) + ", TRUE), '')")
              .firstOrNulls()
              .get(0);
      if (!changed.values().get(name).equals(original.stored())
          && !changed.values().get(name).equals(SqlNames.quoted((String) original.stored()))) {
        throw Refusal.unsupported(
            "a routine's change of %s cannot outlast the call; set it back in the routine, or send"
                    .formatted(name)
                + " the SET itself");
      }
    }
  }
}
