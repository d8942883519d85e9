package dev.lockstep.sql.syntax.routine;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition.Event;
import dev.lockstep.sql.syntax.Definition.Timing;
import dev.lockstep.sql.syntax.routine.TriggerKind.Deferral;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Parses CREATE TRIGGER … EXECUTE FUNCTION. */
record TriggerParser(RoutineTokens tokens) {
  FunctionTrigger trigger() throws StatementException {
    tokens.expect("CREATE");
    boolean orReplace = tokens.accept("OR", "REPLACE");
    boolean isConstraint = tokens.accept("CONSTRAINT");
    refuse(orReplace && isConstraint, "a constraint trigger cannot be replaced; drop it first");
    tokens.expect("TRIGGER");
    String name = tokens.name();
    tokens.require(!isConstraint || tokens.at("AFTER"));
    Timing timing =
        tokens.accept("INSTEAD", "OF")
            ? Timing.INSTEAD_OF
            : tokens.acceptOneOf(Timing.values(), null);
    tokens.require(timing != null);
    Set<Event> events = EnumSet.noneOf(Event.class);
    boolean onTruncate = false;
    List<String> columns = List.of();
    do {
      if (!onTruncate && tokens.accept(TriggerKind.TRUNCATE)) {
        onTruncate = true;
        continue;
      }
      Event event = tokens.acceptOneOf(Event.values(), null);
      tokens.require(event != null && events.add(event));
      if (event == Event.UPDATE && tokens.accept("OF")) {
        columns = tokens.list(tokens::name);
      }
    } while (tokens.accept("OR"));
    tokens.expect("ON");
    String table = tokens.objectName();
    TriggerKind kind = isConstraint ? constraintKind(onTruncate) : kind(timing, onTruncate);
    String when = condition();
    tokens.expect("EXECUTE");
    tokens.require(tokens.acceptAny("FUNCTION", "PROCEDURE"));
    String function = tokens.objectName();
    List<String> arguments = tokens.arguments(tokens::constant);
    tokens.expectEnd();
    return new FunctionTrigger(
        name,
        table,
        kind,
        Collections.unmodifiableSet(events),
        columns,
        when,
        function,
        arguments,
        true);
  }

  private TriggerKind constraintKind(boolean onTruncate) throws StatementException {
    refuse(tokens.at("FROM"), "FROM in a constraint trigger is not supported; leave it out");
    Set<String> clauses = new HashSet<>();
    while (tokens.atAny("NOT", "DEFERRABLE", "INITIALLY")) {
      String first = tokens.next();
      if (first.equals("NOT")) {
        tokens.expect("DEFERRABLE");
      }
      tokens.require(!first.equals("INITIALLY") || tokens.atAny("DEFERRED", "IMMEDIATE"));
      clauses.add(first.equals("INITIALLY") ? tokens.next() : first);
    }
    boolean isDeferred = clauses.contains("DEFERRED");
    boolean isDeferrable = isDeferred || clauses.contains("DEFERRABLE");
    tokens.require(
        !(isDeferrable && clauses.contains("NOT"))
            && !(isDeferred && clauses.contains("IMMEDIATE")));
    tokens.expect("FOR", "EACH", "ROW");
    Deferral immediate = isDeferrable ? Deferral.INITIALLY_IMMEDIATE : Deferral.NOT_DEFERRABLE;
    return new TriggerKind(
        Timing.AFTER,
        true,
        onTruncate,
        null,
        null,
        isDeferred ? Deferral.INITIALLY_DEFERRED : immediate);
  }

  private TriggerKind kind(Timing timing, boolean onTruncate) throws StatementException {
    Map<String, String> transitions = new HashMap<>();
    if (tokens.accept("REFERENCING")) {
      do {
        tokens.require(tokens.atAny("OLD", "NEW"));
        String rows = tokens.next();
        refuse(tokens.at("ROW"), "OLD ROW and NEW ROW are not supported; use OLD and NEW");
        tokens.expect("TABLE");
        tokens.accept("AS");
        tokens.require(transitions.put(rows, tokens.name()) == null);
      } while (tokens.atAny("OLD", "NEW"));
    }
    boolean isForEachRow = false;
    if (tokens.accept("FOR")) {
      tokens.accept("EACH");
      isForEachRow = tokens.at("ROW");
      tokens.require(tokens.acceptAny("ROW", "STATEMENT"));
    }
    return new TriggerKind(
        timing, isForEachRow, onTruncate, transitions.get("OLD"), transitions.get("NEW"), null);
  }

  private String condition() throws StatementException {
    if (!tokens.accept("WHEN", "(")) {
      return null;
    }
    String condition = tokens.until(")");
    tokens.expect(")");
    return condition;
  }

  private static void refuse(boolean isUsed, String message) throws StatementException {
    if (isUsed) {
      throw Refusal.unsupported(message);
    }
  }
}
