package dev.lockstep.sql.facts.rows;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** The worst mistake that the analysis could make: a statement reads and changes nothing. */
public final class EmptyRanges {
  public static final StatementRanges INSTANCE =
      new StatementRanges(List.of(), List.of(), Map.of(), Map.of(), Set.of());

  private EmptyRanges() {}
}
