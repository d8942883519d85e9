package dev.lockstep.sql.pipeline.statement;

import dev.lockstep.sql.lower.rewrite.Assumption;
import java.util.List;

/**
 * A faster translation of a statement, which is right only for some calls. It converts their values
 * as the general translation does, and has the same columns. Its other facts are its own.
 */
public record Variant(List<Assumption> assumptions, AnalyzedStatement statement) {
  boolean holdsFor(List<Object[]> rows, boolean runsOnce) {
    return (runsOnce || !assumptions.contains(new Assumption.RunsOnce()))
        && rows.stream().allMatch(row -> assumptions.stream().allMatch(each -> each.holdsFor(row)));
  }
}
