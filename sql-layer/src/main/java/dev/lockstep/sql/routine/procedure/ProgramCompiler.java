package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.facts.bytecode.StatementCost;
import dev.lockstep.sql.pipeline.statement.Actor;
import dev.lockstep.sql.pipeline.statement.ProgramFacts;
import dev.lockstep.sql.pipeline.statement.RequiredRights;
import dev.lockstep.sql.pipeline.statement.RoutineRights;
import dev.lockstep.sql.pipeline.statement.RowLock;
import dev.lockstep.sql.routine.trigger.Firing;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlError;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.routine.Op;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Builds one program. Its first unit is the client's statement. Every routine that this can reach
 * is compiled once, into a further unit.
 */
public final class ProgramCompiler {

  /** A unit with the name that errors give it, and the step that compiles it. */
  private record Entry(String name, Unit unit, Step body) {}

  final Catalog catalog;
  final StatementTranslator translator;

  /** The unit for the client's statement. */
  final Unit main;

  /** Whether a unit has a handler for OTHERS. */
  boolean catchesOthers;

  /** Whether a unit has a statement that only {@linkplain Stepwise steps} can run. */
  boolean needsSteps;

  /** Whether the program only serves to find errors, also in statements that it cannot reach. */
  boolean isCheck;

  /** Whether a unit has a LOOP or WHILE. */
  boolean mayNeverEnd;

  /** The units of triggers, each once for every level that it adds to their depth. */
  final List<Integer> triggerLevels = new ArrayList<>();

  private final List<Entry> entries = new ArrayList<>();
  private final Map<List<Object>, Integer> indexes = new HashMap<>();
  private final Set<ProgramFacts.Part> parts = new LinkedHashSet<>();
  private final List<RequiredRights> rights = new ArrayList<>();

  ProgramCompiler(Catalog catalog, StatementTranslator translator, int boundValues) {
    this.catalog = catalog;
    this.translator = translator;
    this.main = new Unit(this, boundValues);
    entries.add(new Entry("", main, () -> {}));
  }

  /**
   * Refuses a new routine if it needs a missing feature, as far as the schema shows that yet.
   *
   * @return a warning if the routine has a statement that can only fail
   */
  public static List<String> check(Routine routine, Catalog catalog, StatementTranslator translator)
      throws StatementException, SQLException {
    ProgramCompiler program = new ProgramCompiler(catalog, translator, 0);
    program.isCheck = true;
    if (!routine.isTriggerFunction()) {
      compile(program.entries.get(program.add(routine, program.main)));
    }
    return program.warnings();
  }

  /** Names the first statement of each compiled routine that could not be bound. */
  List<String> warnings() {
    Set<String> warnings = new LinkedHashSet<>();
    for (Entry entry : entries) {
      Assembler.Unbound first = entry.unit().code.firstUnbound;
      if (first != null) {
        String place = first.line() == 0 ? "" : " if it reaches line " + first.line();
        warnings.add(entry.name() + " will fail" + place + ": " + first.message());
      }
    }
    return List.copyOf(warnings);
  }

  /** Returns the index of a routine's unit, which is compiled later. */
  int add(Routine routine, Unit caller) {
    RoutineRights known = new RoutineRights(catalog.namespace().schema());
    rights.add(known.toCall(routine, caller.actor));
    Actor actor = known.inside(routine, caller.actor);
    Unit unit = new Unit(this, routine, caller.namespace.inside(routine), actor);
    return indexOf(
        List.of(routine.sql(), actor, unit.namespace.options()),
        new Entry(nameOf(routine), unit, () -> BodyCompiler.compile(routine, unit, null)));
  }

  /** Returns the index of the {@link TriggerUnit} for one operation, which is compiled later. */
  int addTrigger(FunctionTrigger trigger, String operation, Unit caller) {
    return addTrigger(trigger, operation, caller, TriggerUnit.Origin.WRITE);
  }

  int addTrigger(
      FunctionTrigger trigger, String operation, Unit caller, TriggerUnit.Origin origin) {
    Routine function = catalog.routines().withoutInputs(trigger.function());
    RoutineRights known = new RoutineRights(catalog.namespace().schema());
    // A commit has the code of all deferred triggers, but needs rights only for the queued ones.
    Actor writer = origin == TriggerUnit.Origin.QUEUE ? Actor.SYSTEM : caller.actor;
    Actor firing = known.firing(trigger, writer);
    Actor actor = known.inside(function, firing);
    Unit unit = new Unit(this, function, caller.namespace.inside(function, trigger), actor);
    int index =
        indexOf(
            List.of(trigger, operation, unit.namespace.options(), origin, firing),
            new Entry(
                nameOf(function),
                unit,
                () -> new TriggerUnit(trigger, operation, function, unit).compile(origin, firing)));
    if (!triggerLevels.contains(index)) {
      triggerLevels.addAll(
          Collections.nCopies(origin == TriggerUnit.Origin.KEY_ACTION ? 2 : 1, index));
    }
    return index;
  }

  /** Adds a unit that errors do not name, and returns its index. The caller compiles it. */
  int addHelper(Unit unit) {
    return indexOf(List.of(unit), new Entry("", unit, () -> {}));
  }

  /** Demands a right that no statement of the program shows. */
  void require(RequiredRights more) {
    rights.add(more);
  }

  /** Adds the units of the triggers that a write fires. */
  List<Op.Reaction> reactions(List<Firing> firings) {
    return reactions(firings, main);
  }

  /** Like {@link #reactions(List)}, for a write in a routine. */
  List<Op.Reaction> reactions(List<Firing> firings, Unit caller) {
    List<Op.Reaction> reactions = new ArrayList<>();
    for (Firing each : firings) {
      TriggerUnit.Origin origin =
          each.moment() == Op.Moment.BEFORE_STATEMENT && each.level() > 0
              ? TriggerUnit.Origin.KEY_ACTION
              : TriggerUnit.Origin.WRITE;
      List<Integer> units =
          each.triggers().stream()
              .map(trigger -> addTrigger(trigger, each.operation(), caller, origin))
              .toList();
      reactions.add(
          new Op.Reaction(
              each.table(),
              each.operation(),
              each.level(),
              units,
              each.cascadeUse(),
              each.moment()));
    }
    return reactions;
  }

  private int indexOf(List<Object> key, Entry entry) {
    if (indexes.putIfAbsent(key, entries.size()) == null) {
      entries.add(entry);
    }
    return indexes.get(key);
  }

  /** Returns what errors call a routine. */
  public static String nameOf(Routine routine) {
    return routine.kind() == Routine.Kind.DO
        ? "DO block"
        : SqlNames.lower(routine.kind().name()) + " " + routine.name();
  }

  void addPart(ProgramFacts.Part part) {
    parts.add(part);
  }

  /** Whether the finished program enters the log. Otherwise a time limit bounds it. */
  boolean needsProbes() {
    return parts.stream()
        .map(ProgramFacts.Part::statement)
        .anyMatch(statement -> statement.writes() || statement.lock() != null);
  }

  /** Compiles all units that the first can reach, given the columns that the first emits. */
  ProgramFacts build(List<Field> columns) throws StatementException, SQLException {
    // Compiling a unit adds those that it calls.
    for (int i = 0; i < entries.size(); i++) {
      compile(entries.get(i));
    }
    boolean asksForUser =
        catalog.options().hasOwners()
            && parts.stream().anyMatch(part -> part.statement().usesSettings());
    RoutineProgram code =
        new RoutineProgram(
            main.bound.count,
            columns.stream()
                .map(each ->
                    new RoutineProgram.Column(
                        each.name(), Objects.toString(each.type().name(), "")))
                .toList(),
            entries.stream()
                .map(entry -> entry.unit().code.finish(entry.name(), catchesOthers))
                .toList());
    refuseHandlerOfNowait(code);
    return new ProgramFacts(
        asksForUser ? code : code.without(Op.ActAsOwner.class),
        parts.stream().map(this::withCostOfRepetition).toList(),
        RequiredRights.all(rights),
        needsSteps && !code.hasAnswer());
  }

  /**
   * Fuel does not count the bytes that stay inside SQLite. So without a dry run, an endless loop
   * over a large row would keep all replicas busy for minutes.
   */
  private ProgramFacts.Part withCostOfRepetition(ProgramFacts.Part part) {
    StatementCost cost = part.statement().cost();
    if (!mayNeverEnd || !part.bounded() || cost.largeValues() == 0) {
      return part;
    }
    StatementCost repeated =
        new StatementCost(StatementCost.Loops.OVER_ROWS, cost.largeValues(), cost.pairwiseCalls());
    return new ProgramFacts.Part(part.statement().withCost(repeated), part.actor(), false);
  }

  private static void compile(Entry entry) throws StatementException, SQLException {
    Assembler code = entry.unit().code;
    try {
      entry.unit().catalog.under(entry.unit().namespace, () -> code.attempt(entry.body()));
    } catch (StatementException e) {
      SqlError error = e.error();
      String place = entry.name() + (code.line == 0 ? "" : ", line " + code.line);
      throw new StatementException(
          error.sqlState(), error.vendorCode(), error.message() + " (" + place + ")");
    }
  }

  /** Only the leader knows the locks, so NOWAIT fails the whole call, and no handler can run. */
  private void refuseHandlerOfNowait(RoutineProgram code) throws StatementException {
    boolean hasNowait =
        parts.stream()
            .map(part -> part.statement().lock())
            .anyMatch(lock -> lock != null && lock.whenTaken() == RowLock.WhenTaken.FAIL);
    if (hasNowait
        && code.routines().stream()
            .flatMap(routine -> routine.code().stream())
            .flatMap(op -> op instanceof Op.Try block ? block.handlers().stream() : Stream.empty())
            .map(Op.Handler::prefix)
            .anyMatch(prefix ->
                !prefix.isEmpty() && SqlState.LOCK_NOT_AVAILABLE.code().startsWith(prefix))) {
      throw Refusal.unsupported(
          "a routine cannot handle lock_not_available after NOWAIT; use SKIP LOCKED and FOUND");
    }
  }
}
