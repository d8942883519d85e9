package dev.lockstep.server.sequence;

import dev.lockstep.server.execute.StepNumbers;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells which committed sequence a transaction means by a name. A sequence that the transaction has
 * created or restarted has no origin: it is the transaction's <em>own</em>, and nobody else sees
 * its numbers. Names are those of {@link SequenceChange}. Confined to the thread that runs the
 * transaction.
 */
final class Origins {
  private static final String OWN = "";
  private static final String ALL_COUNTERS = StepNumbers.keysOf("");

  private record Undo(String name, String origin) {}

  private record Savepoint(String name, int undos) {}

  /** Has only the names that stand for something else than in the committed schema. */
  private final Map<String, String> origins = new HashMap<>(0);

  private final List<Undo> undos = new ArrayList<>(0);
  private final List<Savepoint> savepoints = new ArrayList<>(0);

  /** How many of the {@link #undos} belong to steps that have succeeded. */
  private int confirmed;

  /** Returns the committed name of a sequence, or null if it is the transaction's own. */
  String of(String name) {
    String origin = origins.getOrDefault(name, name);
    boolean isOwn =
        origin.equals(OWN)
            || (origins.containsKey(ALL_COUNTERS) && StepNumbers.tableOf(name) != null);
    return isOwn ? null : origin;
  }

  /** Follows a statement of the step that is about to run. */
  void apply(SequenceChange change) {
    switch (change) {
      case SequenceChange.Drop(String table) -> {
        set(table, OWN);
        set(StepNumbers.keysOf(table), OWN);
      }
      case SequenceChange.Rename(String table, String newName) -> {
        move(table, newName);
        move(StepNumbers.keysOf(table), StepNumbers.keysOf(newName));
      }
      case SequenceChange.Overwrite(List<String> sequences, _) ->
          (sequences.isEmpty() ? List.of(ALL_COUNTERS) : sequences).forEach(name -> set(name, OWN));
      case SequenceChange.SetValue _ -> {}
    }
  }

  private void move(String name, String newName) {
    set(newName, origins.getOrDefault(name, name));
    set(name, OWN);
  }

  private void set(String name, String origin) {
    undos.add(new Undo(name, origins.put(name, origin)));
  }

  /** Keeps the changes of a step that has succeeded. */
  void confirm() {
    confirmed = undos.size();
  }

  /** Takes back the changes that are not confirmed. */
  void revert() {
    while (undos.size() > confirmed) {
      Undo undo = undos.removeLast();
      origins.compute(undo.name, (_, _) -> undo.origin);
    }
  }

  /** Follows a SAVEPOINT, RELEASE or ROLLBACK TO that has succeeded. */
  void noteSavepoint(String sql) {
    StatementShape shape = StatementShape.of(sql);
    String name = SqlNames.lower(shape.text(shape.tokens().size() - 1));
    if (shape.word(0).equals("SAVEPOINT")) {
      savepoints.add(new Savepoint(name, confirmed));
      return;
    }
    while (!savepoints.isEmpty() && !savepoints.getLast().name.equals(name)) {
      savepoints.removeLast();
    }
    if (savepoints.isEmpty()) {
      return;
    } else if (shape.word(0).equals("RELEASE")) {
      savepoints.removeLast();
    } else {
      confirmed = savepoints.getLast().undos;
      revert();
    }
  }
}
