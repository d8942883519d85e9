package dev.lockstep.cli.importer.own;

import dev.lockstep.cli.dump.format.RoutineSignature;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.RoutineParser;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;

/** Remembers what an import has created, so that it can be dropped after a failure. */
final class CreatedObjects {
  /** The latest comes first. Indexes and constraints go with their tables. */
  private final Deque<String> drops = new ArrayDeque<>();

  /** Takes a statement that has succeeded. */
  void note(Words sql) throws SQLException {
    if (!sql.are(0, "CREATE")) {
      return;
    }
    int kind = sql.are(1, "VIRTUAL") ? 2 : 1;
    try {
      if (sql.isOneOf(1, "FUNCTION", "PROCEDURE")) {
        drops.push("DROP " + RoutineSignature.of(RoutineParser.routine(sql.sql())));
      } else if (sql.are(1, "TRIGGER") && !sql.are(sql.size() - 1, "END")) {
        FunctionTrigger trigger = RoutineParser.trigger(sql.sql());
        drops.push(
            "DROP TRIGGER %s ON %s"
                .formatted(SqlNames.quoted(trigger.name()), SqlNames.quoted(trigger.table())));
      } else if (sql.isOneOf(kind, "TABLE", "VIEW", "SEQUENCE", "TYPE", "DOMAIN", "FEED", "TRIGGER")
          && !sql.are(kind + 1, "IF", "NOT", "EXISTS")) {
        drops.push("DROP " + sql.unquoted(kind) + " IF EXISTS " + sql.text(kind + 1, kind + 2));
      }
    } catch (StatementException e) {
      throw new SQLException(e.getMessage(), e);
    }
  }

  /** Drops the objects, and returns the end of the message that says what is left. */
  String dropAll(Connection connection) {
    // Clear the interrupt flag temporarily, so that the cleanup also works after Ctrl-C.
    boolean interrupted = Thread.interrupted();
    try {
      while (!drops.isEmpty()) {
        OwnDumpImport.execute(connection, drops.peek());
        drops.pop();
      }
      return "; nothing was imported";
    } catch (SQLException e) {
      return "\nThe import could not be undone: %s\nTo undo it, run:\n  PRAGMA foreign_keys = OFF;\n  %s;"
          .formatted(e.getMessage(), String.join(";\n  ", drops));
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
