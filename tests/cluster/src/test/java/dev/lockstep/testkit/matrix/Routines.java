package dev.lockstep.testkit.matrix;

import static dev.lockstep.testkit.matrix.Catalog.FUNCTION;
import static dev.lockstep.testkit.matrix.Catalog.PROCEDURE;
import static dev.lockstep.testkit.matrix.Catalog.SEQUENCE;
import static dev.lockstep.testkit.matrix.Catalog.TABLE;
import static dev.lockstep.testkit.matrix.Catalog.TRIGGER;
import static dev.lockstep.testkit.matrix.Catalog.TRIGGER_FUNCTION;
import static dev.lockstep.testkit.matrix.Catalog.VIEW;

import dev.lockstep.testkit.matrix.Catalog.Entry;
import java.util.regex.Pattern;

/** Generates routines and triggers. Bodies have no branches, and name each object's schema. */
final class Routines {
  private static final Pattern RANK = Pattern.compile("\\.[a-z](\\d+)");

  private Routines() {}

  static String function(Choices c) {
    Entry old = c.chance(15) ? c.any(FUNCTION) : null;
    int rank = old == null ? Integer.MAX_VALUE : old.rank();
    String head =
        old == null
            ? "CREATE FUNCTION " + c.newName(FUNCTION) + "() RETURNS int" + security(c)
            : "CREATE OR REPLACE FUNCTION " + c.nameOf(old) + "() RETURNS int";
    String value =
        c.chance(25)
            ? c.any(FUNCTION, each -> each.rank() < rank) + "()"
            : "(SELECT max(n) FROM " + c.any(TABLE + VIEW, each -> each.rank() < rank) + ")";
    return c.chance(50)
        ? head + " LANGUAGE sql AS $$ SELECT " + value + " $$"
        : head + " LANGUAGE plpgsql AS $$ BEGIN RETURN " + value + "; END $$";
  }

  static String procedure(Choices c) {
    String head = "CREATE PROCEDURE " + c.newName(PROCEDURE) + "()" + security(c);
    String body =
        switch (c.oneOf("write", "write", "write", "call", "call", "draw", "read")) {
          case "write" -> write(c, c.any(TABLE));
          case "call" -> "CALL " + c.any(PROCEDURE) + "()";
          case "draw" -> "PERFORM nextval('" + c.any(SEQUENCE) + "')";
          default -> "PERFORM " + c.any(FUNCTION) + "()";
        };
    return head + " LANGUAGE plpgsql AS $$ BEGIN " + body + "; END $$";
  }

  static String triggerFunction(Choices c) {
    String head = "CREATE FUNCTION " + c.newName(TRIGGER_FUNCTION) + "() RETURNS trigger";
    Entry table = c.any(TABLE);
    String body = c.chance(60) ? write(c, table) : "PERFORM max(n) FROM " + table;
    return ("%s%s LANGUAGE plpgsql AS $$ BEGIN %s;"
            + " IF TG_OP = 'DELETE' THEN RETURN OLD; END IF; RETURN NEW; END $$")
        .formatted(head, security(c), body);
  }

  private static String write(Choices c, Entry table) {
    return c.oneOf("INSERT INTO %s (n) VALUES (1)", "UPDATE %s SET n = n + 1 WHERE id = 1")
        .formatted(table);
  }

  private static String security(Choices c) {
    return c.maybe(40, " SECURITY DEFINER");
  }

  /** The function uses a table of lower rank, so that triggers come to an end. */
  static String trigger(Choices c) {
    Entry table = c.any(TABLE);
    Entry function = c.any(TRIGGER_FUNCTION, each -> rankOfTableIn(each) < table.rank());
    // Lockstep has no BEFORE row triggers that write.
    boolean writes = !function.detail().contains("PERFORM");
    String level = c.oneOf("ROW", "ROW", "ROW", "STATEMENT");
    return "CREATE TRIGGER %s%d %s %s ON %s FOR EACH %s EXECUTE FUNCTION %s()"
        .formatted(
            TRIGGER,
            c.number(),
            (writes && level.equals("ROW")) || c.chance(35) ? "AFTER" : "BEFORE",
            c.oneOf("INSERT", "UPDATE", "DELETE", "INSERT OR UPDATE OR DELETE"),
            c.nameOf(table),
            level,
            c.nameOf(function));
  }

  static String insteadOf(Choices c) {
    Entry view = c.any(VIEW);
    Entry function = c.any(TRIGGER_FUNCTION, each -> rankOfTableIn(each) < view.rank());
    return "CREATE TRIGGER %s%d INSTEAD OF INSERT ON %s FOR EACH ROW EXECUTE FUNCTION %s()"
        .formatted(TRIGGER, c.number(), c.nameOf(view), c.nameOf(function));
  }

  private static int rankOfTableIn(Entry function) {
    return Integer.parseInt(
        RANK.matcher(function.detail()).results().findFirst().orElseThrow().group(1));
  }

  static String dropTrigger(Choices c) {
    Entry trigger = c.any(TRIGGER);
    return "DROP TRIGGER %s ON %s.%s".formatted(trigger.name(), trigger.schema(), trigger.detail());
  }
}
