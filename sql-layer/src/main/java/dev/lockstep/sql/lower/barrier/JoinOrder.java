package dev.lockstep.sql.lower.barrier;

import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.text.Span;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * SQLite reads the sources before a CROSS JOIN in outer loops, and all later ones in inner loops.
 */
record JoinOrder(Block block, Edits edits) {
  static boolean isCross(Join join) {
    return join.words().equals(Set.of("CROSS", "JOIN"));
  }

  /** Whether one source is written before another. Those in parentheses have no known order. */
  boolean precedes(Source first, Source second) {
    List<Source> all = block.scope().sources;
    return !block.hasRightJoin()
        && !block.hasNestedJoin()
        && first.join != null
        && all.indexOf(first) < all.indexOf(second);
  }

  boolean isFixed(Source first, Source second) {
    List<Source> all = block.scope().sources;
    return precedes(first, second)
        && all.subList(all.indexOf(first) + 1, all.indexOf(second) + 1).stream()
            .anyMatch(source -> source.join != null && isCross(source.join));
  }

  /** Whether a source has an inner join, which can become a CROSS JOIN with the same condition. */
  static boolean canFix(Source source) {
    return source.join != null && Set.of("INNER", "JOIN").containsAll(source.join.words());
  }

  /** Makes SQLite read a source after all that precede it. */
  void fix(Source source) {
    Join join = Objects.requireNonNull(source.join);
    Span last = edits.original().tokenBefore(join.span());
    Span first = join.words().contains("INNER") ? edits.original().tokenBefore(last) : last;
    edits.replace(first.through(last), "CROSS JOIN");
  }
}
