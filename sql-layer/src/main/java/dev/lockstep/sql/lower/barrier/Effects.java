package dev.lockstep.sql.lower.barrier;

import dev.lockstep.sql.syntax.Expression;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What the evaluation of an expression in a SELECT involves.
 *
 * @param reads the sources of that SELECT which it may read
 * @param outerNames the names that may refer to an enclosing query
 * @param isExact whether each name is known to be a column of one source, or an outer name
 */
record Effects(Risk risk, Set<Source> reads, List<Expression> outerNames, boolean isExact) {
  static final Effects NONE = of(Risk.NONE);

  static Effects of(Risk risk) {
    return new Effects(risk, Set.of(), List.of(), true);
  }

  boolean isLeakproof() {
    return risk == Risk.NONE;
  }

  boolean readsAny(Collection<Source> sources) {
    return !Collections.disjoint(reads, sources);
  }

  Effects withRisk(Risk other) {
    return new Effects(other, reads, outerNames, isExact);
  }

  static Effects ofAll(List<Effects> parts) {
    Risk risk = Risk.NONE;
    Set<Source> reads = new HashSet<>();
    List<Expression> outerNames = new ArrayList<>();
    boolean isExact = true;
    for (Effects part : parts) {
      risk = risk.and(part.risk);
      reads.addAll(part.reads);
      outerNames.addAll(part.outerNames);
      isExact &= part.isExact;
    }
    return new Effects(risk, reads, outerNames, isExact);
  }
}
