package dev.lockstep.importer.dumpformat;

import dev.lockstep.sql.syntax.routine.Routine;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.stream.Collectors;

/** Names one routine among those of its name. */
public final class RoutineSignature {
  private RoutineSignature() {}

  /** Returns what follows DROP or COMMENT ON, such as {@code FUNCTION "gross"(numeric)}. */
  public static String of(Routine routine) {
    return routine.kind()
        + " "
        + SqlNames.quoted(routine.name())
        + routine.inputs().stream()
            .map(parameter -> parameter.type().text())
            .collect(Collectors.joining(", ", "(", ")"));
  }
}
