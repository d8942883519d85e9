package dev.lockstep.sql.ddl.mode;

import dev.lockstep.sql.pipeline.statement.OneTimeWarning;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The warnings of one database in SQLite's mode, one for each {@link ModeDifference}. A node gives
 * each warning only once, because frameworks log every warning that they receive. Thread-safe.
 */
public final class ModeWarnings {
  private final Map<ModeDifference, OneTimeWarning> warnings =
      Stream.of(ModeDifference.values())
          .collect(
              Collectors.toUnmodifiableMap(
                  difference -> difference, difference -> new OneTimeWarning(difference.message)));

  /** Returns the warnings that apply to a statement and that no client has received yet. */
  public List<OneTimeWarning> pendingFor(StatementShape shape) {
    return ModeDifference.of(shape).stream()
        .map(warnings::get)
        .filter(OneTimeWarning::isPending)
        .toList();
  }

  /** Joins warnings into a message that names the switch, and marks them as delivered. */
  public static String deliver(List<OneTimeWarning> pending) {
    return pending.stream()
        .map(OneTimeWarning::deliver)
        .distinct()
        .collect(
            Collectors.joining(
                "; ", "in SQLite's mode, ", "; " + SqlMode.SWITCH + " changes that"));
  }
}
