package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.syntax.ParameterSpelling;
import dev.lockstep.sql.syntax.text.Span;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the numbers of parameters from causing an alias. They are removed in the end if possible.
 * If not, a statement that has relied on that is lowered again.
 */
final class NumberedLabels {
  private final @Nullable ParameterSpelling spelling;
  private final String sql;
  private boolean isReliedOn;

  /** Takes null if the numbers will stay. */
  NumberedLabels(@Nullable ParameterSpelling spelling, String sql) {
    this.spelling = spelling;
    this.sql = sql;
  }

  /** Whether lowered SQL will be its own label once the numbers are gone. */
  boolean differOnlyInNumbers(String lowered, String label, Bound value) {
    Span span = value.syntax().span();
    boolean willBe =
        spelling != null
            && lowered.indexOf('?') >= 0
            && value.source().equals(sql)
            && label.equals(span.in(sql))
            && lowered.equals(spelling.numbered(span));
    isReliedOn |= willBe;
    return willBe;
  }

  boolean isReliedOn() {
    return isReliedOn;
  }
}
