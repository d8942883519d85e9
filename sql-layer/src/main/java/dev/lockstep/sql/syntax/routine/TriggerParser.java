package dev.lockstep.sql.syntax.routine;

import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Definition.Event;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Parses CREATE TRIGGER … EXECUTE FUNCTION. */
record TriggerParser(RoutineTokens tokens) {
  FunctionTrigger trigger() throws StatementException {
    tokens.expect("CREATE");
    tokens.accept("OR", "REPLACE");
    refuse(tokens.at("CONSTRAINT"), "constraint triggers", "use an AFTER trigger");
    tokens.expect("TRIGGER");
    String name = tokens.name();
    refuse(
        tokens.at("INSTEAD"),
        "INSTEAD OF triggers with a function",
        "write the statements into the trigger, between BEGIN and END");
    boolean isBefore = tokens.at("BEFORE");
    tokens.require(tokens.acceptAny("BEFORE", "AFTER"));
    Set<Event> events = EnumSet.noneOf(Event.class);
    List<String> columns = List.of();
    do {
      refuse(tokens.at("TRUNCATE"), "TRUNCATE triggers", "use DELETE and a row trigger");
      Event event = tokens.acceptOneOf(Event.values(), null);
      tokens.require(event != null && events.add(event));
      if (event == Event.UPDATE && tokens.accept("OF")) {
        columns = tokens.list(tokens::name);
      }
    } while (tokens.accept("OR"));

    tokens.expect("ON");
    String table = tokens.objectName();
    refuse(tokens.at("REFERENCING"), "transition tables", "use OLD and NEW, FOR EACH ROW");
    refuse(
        !tokens.accept("FOR", "EACH", "ROW") && !tokens.accept("FOR", "ROW"),
        "statement triggers",
        "use FOR EACH ROW");
    String when = condition();
    tokens.expect("EXECUTE");
    tokens.require(tokens.acceptAny("FUNCTION", "PROCEDURE"));
    String function = tokens.objectName();
    List<String> arguments = tokens.arguments(tokens::constant);
    tokens.expectEnd();
    return new FunctionTrigger(
        name,
        table,
        isBefore,
        Collections.unmodifiableSet(events),
        columns,
        when,
        function,
        arguments,
        true);
  }

  private String condition() throws StatementException {
    if (!tokens.accept("WHEN", "(")) {
      return null;
    }
    String condition = tokens.until(")");
    tokens.expect(")");
    return condition;
  }

  private static void refuse(boolean isUsed, String feature, String remedy)
      throws StatementException {
    if (isUsed) {
      throw Refusal.unsupported(feature + " are not supported; " + remedy);
    }
  }
}
