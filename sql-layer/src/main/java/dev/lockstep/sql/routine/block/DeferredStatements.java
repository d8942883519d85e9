package dev.lockstep.sql.routine.block;

import dev.lockstep.sql.routine.block.BlockVariables.Slot;
import dev.lockstep.sql.routine.block.BlockVariables.State;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.routine.PlStatement;
import dev.lockstep.sql.syntax.routine.PlStatement.Target;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineType;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Collects the statements between two definitions that need the data. They become one program. It
 * receives the known variables as constants; what it assigns is lost when it ends.
 */
final class DeferredStatements {
  private final Routine routine;
  private final Script script;
  private final BlockVariables variables;
  private final List<PlStatement> body = new ArrayList<>();

  /** The variables that the program uses, by name. */
  private final Map<String, Slot> used = new LinkedHashMap<>();

  /** The query that has last filled each record. Repeating it would change FOUND. */
  private final Map<String, String> passedRecords = new HashMap<>();

  DeferredStatements(Routine routine, Script script, BlockVariables variables) {
    this.routine = routine;
    this.script = script;
    this.variables = variables;
  }

  void add(PlStatement statement) throws StatementException, SQLException {
    List<Slot> mentioned = mentionedIn(statement);
    if (mentioned.stream().anyMatch(slot -> !used.getOrDefault(slot.name(), slot).equals(slot))) {
      // A program has one scope, so it cannot have two variables of one name.
      flush();
    }
    for (Slot slot : mentioned) {
      used.put(slot.name(), slot);
      if (slot.state == State.KNOWN) {
        pass(slot, statement.line());
      }
    }
    follow(statement);
    body.add(statement);
  }

  /** Returns the variables that a statement may read or assign, with FOUND last. */
  private List<Slot> mentionedIn(PlStatement statement) {
    Set<String> names = new TreeSet<>();
    for (PlStatement each : statement.flattened()) {
      names.addAll(StatementParts.ownNames(each));
      StatementParts.ownTargets(each).forEach(target -> names.addAll(target.path()));
    }
    names.remove(BlockVariables.FOUND);
    return Stream.concat(names.stream(), Stream.of(BlockVariables.FOUND))
        .map(variables::find)
        .filter(Objects::nonNull)
        .toList();
  }

  /** Gives the program a value that the translator knows. */
  private void pass(Slot slot, int line) {
    Target target = new Target(List.of(slot.declaration.name()), null);
    if (slot.type != null) {
      body.add(new PlStatement.Assign(line, target, slot.type.typed(slot.value)));
    } else if (slot.fields != null) {
      StringJoiner query = new StringJoiner(", ", "SELECT ", "");
      slot.fields.forEach((name, value) -> query.add(value + " AS " + SqlNames.quoted(name)));
      PlStatement select =
          new PlStatement.Sql(line, "SELECT", query.toString(), List.of(target), false);
      if (!query.toString().equals(passedRecords.put(slot.name(), query.toString()))) {
        body.add(select);
        if (variables.found().state == State.DEFERRED) {
          variables.found().state = State.LOST;
        }
      }
    }
  }

  /** Refuses a statement that may read a lost value, and notes what it assigns. */
  private void follow(PlStatement statement) throws StatementException {
    for (String name : StatementParts.ownNames(statement)) {
      Slot slot = variables.find(name);
      if (slot != null && slot.state == State.LOST) {
        throw lost(name);
      }
    }
    if (statement instanceof PlStatement.GetDiagnostics diagnostics
        && !diagnostics.isStacked()
        && variables.found().state != State.DEFERRED) {
      throw lost("ROW_COUNT");
    }
    List<Slot> lostBefore = lostSlots();
    assign(statement);
    for (List<PlStatement> branch : StatementParts.branches(statement)) {
      for (PlStatement each : branch) {
        follow(each);
      }
      // The branch may not run, and then assigns nothing.
      lostBefore.forEach(slot -> slot.state = State.LOST);
    }
  }

  private List<Slot> lostSlots() {
    return used.values().stream().filter(slot -> slot.state == State.LOST).toList();
  }

  private void assign(PlStatement statement) throws StatementException {
    for (Target target : StatementParts.ownTargets(statement)) {
      Slot slot = variables.find(target.path().get(0));
      if (slot != null) {
        if (slot.state == State.LOST && (target.path().size() > 1 || target.subscript() != null)) {
          throw lost(slot.name());
        }
        slot.state = State.DEFERRED;
        passedRecords.remove(slot.name());
      }
    }
    if (statement instanceof PlStatement.Sql
        || statement instanceof PlStatement.Perform
        || statement instanceof PlStatement.Loop) {
      variables.found().state = State.DEFERRED;
    }
  }

  private static StatementException lost(String name) {
    return Refusal.unsupported(
        name
            + " depends on rows, so its value does not outlast DDL; compute it again after the"
            + " DDL");
  }

  /** Appends the program to the script. */
  void flush() throws StatementException, SQLException {
    if (!body.isEmpty()) {
      List<PlStatement.Declaration> declarations = new ArrayList<>();
      for (Slot slot : used.values()) {
        if (!slot.equals(variables.found())) {
          RoutineType type =
              slot.type == null ? RoutineType.RECORD : BlockVariables.named(slot.type);
          declarations.add(
              new PlStatement.Variable(0, slot.declaration.name(), type, false, false, null));
        }
      }
      script.run(
          routine.withBody(
              new PlStatement.Block(0, null, declarations, List.copyOf(body), List.of())));
    }
    discard();
  }

  /** Forgets the statements since the last {@link #flush}. */
  void discard() {
    for (Slot slot : used.values()) {
      slot.state = slot.state == State.KNOWN ? State.KNOWN : State.LOST;
    }
    body.clear();
    used.clear();
    passedRecords.clear();
  }
}
