package dev.lockstep.importer.own;

import dev.lockstep.importer.dumpformat.RoutineSignature;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.routine.FunctionTrigger;
import dev.lockstep.sql.syntax.routine.RoutineParser;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Remembers what an import has created, so that it can be dropped after a failure. */
final class CreatedObjects {
  /** The latest comes first. Indexes and constraints go with their tables. */
  private final Deque<String> drops = new ArrayDeque<>();

  /** The schemas, in quotes. They are dropped first, with all their objects. */
  private final List<String> schemas = new ArrayList<>();

  List<String> schemas() {
    return List.copyOf(schemas);
  }

  /** Takes a statement that has succeeded. */
  void note(Words sql) throws SQLException {
    if (!sql.are(0, "CREATE") || isInFurtherSchema(sql)) {
      return;
    } else if (sql.are(1, "SCHEMA")) {
      schemas.add(sql.text(2, 3));
      return;
    }
    int kind = sql.are(1, "VIRTUAL") ? 2 : 1;
    try {
      if (sql.isOneOf(1, "FUNCTION", "PROCEDURE")) {
        drops.push(
            "DROP "
                + RoutineSignature.of(RoutineParser.routine(sql.sql()))
                    .replaceFirst(" ", " IF EXISTS "));
      } else if (sql.isOneOf(1, "TRIGGER", "CONSTRAINT") && !sql.are(sql.size() - 1, "END")) {
        FunctionTrigger trigger = RoutineParser.trigger(sql.sql());
        drops.push(
            "DROP TRIGGER IF EXISTS %s ON %s"
                .formatted(SqlNames.quoted(trigger.name()), SqlNames.quoted(trigger.table())));
      } else if (sql.are(1, "MATERIALIZED")) {
        drops.push("DROP MATERIALIZED VIEW IF EXISTS " + sql.text(3, 4));
      } else if (sql.isOneOf(kind, "TABLE", "VIEW", "SEQUENCE", "TYPE", "DOMAIN", "FEED", "TRIGGER")
          && !sql.are(kind + 1, "IF", "NOT", "EXISTS")) {
        drops.push("DROP " + sql.unquoted(kind) + " IF EXISTS " + sql.text(kind + 1, kind + 2));
      }
    } catch (StatementException e) {
      throw new SQLException(e.getMessage(), e);
    }
  }

  /** Whether the new object's name has a schema, or that of a new trigger's table. */
  private static boolean isInFurtherSchema(Words sql) {
    int name = sql.are(1, "MATERIALIZED") ? 3 : 2;
    while (sql.isOneOf(1, "TRIGGER", "CONSTRAINT")
        && name < sql.size()
        && !sql.are(name - 1, "ON")) {
      name++;
    }
    return sql.isSymbol(name + 1, '.');
  }

  /** Drops the objects, and returns the end of the message that says what is left. */
  String dropAll(Connection connection) {
    // Clear the interrupt flag temporarily, so that the cleanup also works after Ctrl-C.
    boolean interrupted = Thread.interrupted();
    schemas.forEach(schema -> drops.push("DROP SCHEMA " + schema + " CASCADE"));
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
