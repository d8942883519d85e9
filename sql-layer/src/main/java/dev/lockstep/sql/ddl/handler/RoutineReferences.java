package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.routine.RoutineCommand;
import dev.lockstep.sql.syntax.routine.RoutineCommand.Reference;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Finds the routines that a statement on routines means. */
public record RoutineReferences(Catalog catalog) {

  /** Returns the routine that a new one would replace, or null. */
  public Routine twinOf(Routine routine) throws StatementException, SQLException {
    return new Signatures(catalog).twinOf(routine, routine.name());
  }

  /** Returns the routines of a GRANT or REVOKE. */
  public List<Routine> of(RoutineCommand.Grant grant) throws StatementException, SQLException {
    String schema =
        grant.schema().equals("main")
            ? QualifiedName.PUBLIC
            : catalog.schema().schemaNamed(grant.schema());
    if (schema == null) {
      throw Refusal.of(SqlState.INVALID_SCHEMA_NAME, "there is no schema " + grant.schema());
    }
    List<Routine> routines = new ArrayList<>();
    for (Reference reference : grant.routines()) {
      if (reference.name() != null) {
        routines.add(existing(reference));
      } else {
        catalog.routines().all().stream()
            .filter(each -> SqlNames.same(QualifiedName.ofStored(each.name()).schema(), schema))
            .filter(each -> reference.kind() == null || reference.kind() == each.kind())
            .forEach(routines::add);
      }
    }
    return routines;
  }

  /** Returns a routine, or null. */
  public Routine find(Reference reference) throws StatementException, SQLException {
    List<Routine> found = new ArrayList<>();
    for (Routine routine : catalog.routines().named(reference.name())) {
      if (reference.parameters() == null
          ? reference.kind() == null || reference.kind() == routine.kind()
          : new Signatures(catalog).identifies(reference.parameters(), routine)) {
        found.add(routine);
      }
    }
    if (reference.parameters() != null && !found.isEmpty()) {
      // Of equal signatures, the first on the path hides the others.
      String first = found.getFirst().name();
      found.removeIf(each -> !SqlNames.same(first, each.name()));
    }
    if (found.size() > 1) {
      throw Refusal.of(
          SqlState.AMBIGUOUS_FUNCTION,
          "the name " + reference.name() + " is not unique; add the types of the parameters");
    }
    return found.isEmpty() ? null : found.get(0);
  }

  public Routine existing(Reference reference) throws StatementException, SQLException {
    Routine routine = find(reference);
    String kind = SqlNames.lower(Objects.toString(reference.kind(), "routine"));
    if (routine == null) {
      throw Refusal.of(
          SqlState.UNDEFINED_FUNCTION,
          "no such "
              + kind
              + ": "
              + reference.name()
              + (reference.parameters() == null ? "" : " with these parameters"));
    } else if (reference.kind() != null && reference.kind() != routine.kind()) {
      throw Refusal.of(SqlState.WRONG_OBJECT_TYPE, routine.name() + " is not a " + kind);
    }
    return routine;
  }
}
