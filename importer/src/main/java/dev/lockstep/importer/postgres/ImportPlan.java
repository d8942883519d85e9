package dev.lockstep.importer.postgres;

import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.foreign.DumpType;
import dev.lockstep.sql.syntax.text.QualifiedName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The statements that the target has accepted in a {@link Rehearsal}, and what they create. */
final class ImportPlan {
  /**
   * A column of the target.
   *
   * @param isComputed whether the target generates its values
   */
  record Column(String name, DumpType type, boolean isComputed) {}

  final List<String> beforeRows = new ArrayList<>();
  final List<String> afterRows = new ArrayList<>();

  /** The statements that drop what {@link #beforeRows} creates besides tables, the latest first. */
  final Deque<String> undo = new ArrayDeque<>();

  /** The tables that the import creates. */
  final List<QualifiedName> tables = new ArrayList<>();

  /** The columns of each table that may get rows. */
  final Map<DumpName, List<Column>> columns = new HashMap<>();

  /** The columns, as TABLE.COLUMN, whose default or generated value is left out. */
  final Set<String> withoutDefault = new HashSet<>();

  /** The columns, as TABLE.COLUMN, that get large objects in place of their numbers. */
  final Set<String> largeObjectColumns = new HashSet<>();

  /** The calls of setval that the target refuses. */
  final Set<String> refusedCalls = new HashSet<>();

  /** How many routines, views and triggers are created, by noun. */
  final Map<String, Integer> counts = new LinkedHashMap<>();

  /** Whether the dump drops something that the target has. */
  boolean replaces;

  private boolean isAfterRows;

  ImportPlan() {
    List.of("routine", "view", "trigger").forEach(noun -> counts.put(noun, 0));
  }

  /** Lets the statements that are added from now on follow the rows. */
  void continueAfterRows() {
    isAfterRows = true;
  }

  void add(List<String> statements) {
    (isAfterRows ? afterRows : beforeRows).addAll(statements);
  }

  /** What follows the rows needs no undo, since it is created in the last transaction. */
  void addUndo(String drop) {
    if (!isAfterRows) {
      undo.push(drop);
    }
  }

  void count(String kind) {
    counts.computeIfPresent(kind, (noun, count) -> count + 1);
  }
}
