package dev.lockstep.sql.routine.procedure;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tables that a statement or program may use, by their lower-case names.
 *
 * @param read includes those that views, foreign keys and triggers read
 */
public record TableAccess(Set<String> read, Set<String> written) {
  static final TableAccess NONE = new TableAccess(Set.of(), Set.of());

  TableAccess and(TableAccess other) {
    return new TableAccess(union(read, other.read), union(written, other.written));
  }

  private static Set<String> union(Set<String> some, Set<String> others) {
    return Stream.concat(some.stream(), others.stream()).collect(Collectors.toSet());
  }
}
