package dev.lockstep.sql.syntax.routine;

import java.util.List;

/** A statement that changes routines or function triggers. */
public sealed interface RoutineCommand {
  /**
   * Names a routine.
   *
   * @param kind null after the word ROUTINE
   * @param name null for ALL FUNCTIONS and the like
   * @param parameters null if the statement has no list
   */
  record Reference(Routine.Kind kind, String name, List<Routine.Parameter> parameters) {}

  record Create(Routine routine, boolean orReplace) implements RoutineCommand {}

  record Drop(boolean ifExists, List<Reference> routines, boolean cascades)
      implements RoutineCommand {}

  record Rename(Reference routine, String newName) implements RoutineCommand {}

  record SetOwner(Reference routine, String owner) implements RoutineCommand {}

  /** ALTER with attributes as CREATE takes them. */
  record Alter(Reference routine, String attributes) implements RoutineCommand {}

  record Comment(Reference routine, String text) implements RoutineCommand {}

  /** GRANT or REVOKE of EXECUTE. */
  record Grant(boolean grants, List<Reference> routines, String schema, List<String> grantees)
      implements RoutineCommand {}

  record CreateTrigger(FunctionTrigger trigger, boolean orReplace) implements RoutineCommand {}

  /** A statement on an existing trigger, which may turn out to be one without a function. */
  sealed interface OnTrigger extends RoutineCommand {
    String name();

    String table();
  }

  record DropTrigger(String name, String table) implements OnTrigger {}

  record RenameTrigger(String name, String table, String newName) implements OnTrigger {}

  record CommentOnTrigger(String name, String table, String text) implements OnTrigger {}

  /** ALTER TABLE with ENABLE TRIGGER or DISABLE TRIGGER. */
  record SwitchTriggers(boolean ifExists, String table, List<Switch> switches)
      implements RoutineCommand {}

  /**
   * One action of {@link SwitchTriggers}.
   *
   * @param trigger null for ALL and USER
   * @param isAll true for ALL, which in PostgreSQL includes foreign keys
   */
  record Switch(boolean enables, boolean isAll, String trigger) {}
}
