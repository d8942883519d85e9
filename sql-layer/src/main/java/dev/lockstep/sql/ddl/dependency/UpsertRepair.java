package dev.lockstep.sql.ddl.dependency;

import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Undoes a fault of SQLite's RENAME TO. In a trigger that upserts into the renamed table, SQLite
 * also replaces {@code excluded} with the new name, so the upsert would keep the old values.
 */
public final class UpsertRepair {
  private UpsertRepair() {}

  /** Returns the statements that repair the triggers, given the objects before and after. */
  public static List<String> statements(
      Map<String, StoredDefinition> before, Map<String, StoredDefinition> after) {
    List<String> statements = new ArrayList<>();
    Set<String> tables = new HashSet<>();
    after.forEach(
        (key, now) -> {
          if (now.type().equals("trigger")) {
            String repaired = repaired(Words.of(before.get(key).sql()), Words.of(now.sql()));
            // The table's later triggers are created again too, which keeps their order.
            if (!repaired.equals(now.sql()) || tables.contains(SqlNames.lower(now.table()))) {
              tables.add(SqlNames.lower(now.table()));
              statements.add(now.drop());
              statements.add(repaired);
            }
          }
        });
    return statements;
  }

  private static String repaired(Words old, Words renamed) {
    return renamed.replaceEach(
        i ->
            old.isSymbol(i + 1, '.') && SqlNames.same("excluded", old.unquoted(i))
                ? old.text(i, i + 1)
                : null);
  }
}
