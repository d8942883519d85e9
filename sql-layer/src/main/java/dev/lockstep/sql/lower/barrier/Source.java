package dev.lockstep.sql.lower.barrier;

import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An entry of a FROM clause, or the target of a change. Two uses of a table are two sources. */
final class Source {
  /** Null for the target of a change. */
  final @Nullable Join join;

  /** The names that can qualify its columns. Its own comes first. */
  final List<String> names;

  final Rows rows;

  /** Whether it stands among joins in parentheses. */
  final boolean isNested;

  Source(@Nullable Join join, List<String> names, Rows rows, boolean isNested) {
    this.join = join;
    this.names = names;
    this.rows = rows;
    this.isNested = isNested;
  }

  boolean answersTo(@Nullable String qualifier) {
    return qualifier == null || names.stream().anyMatch(name -> SqlNames.same(name, qualifier));
  }

  boolean isLeftJoined() {
    return join != null && join.isLeftOuter();
  }
}
