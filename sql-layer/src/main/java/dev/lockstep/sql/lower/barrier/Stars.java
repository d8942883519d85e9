package dev.lockstep.sql.lower.barrier;

import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.QueryTree.Output;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Replaces {@code *} with the block's own sources, so that it shows no table that is added. */
record Stars(Block block, Edits edits, List<Output> outputs) {
  private static final String ALIAS = "lockstep_source";

  boolean canBeReplaced() {
    List<Source> sources = block.scope().sources;
    Set<String> names = new HashSet<>();
    return outputs.stream().noneMatch(Stars::isStar)
        || (!block.hasNestedJoin()
            && sources.stream()
                .flatMap(each -> each.names.stream())
                .map(SqlNames::lower)
                .allMatch(names::add)
            && (!block.mergesColumns()
                || sources.stream().allMatch(each -> each.rows.hasAllNames())));
  }

  void replace() {
    if (outputs.stream().anyMatch(Stars::isStar)) {
      String columns =
          block.scope().sources.stream()
              .map(this::columnsOf)
              .filter(each -> !each.isEmpty())
              .collect(Collectors.joining(", "));
      outputs.stream().filter(Stars::isStar).forEach(star -> edits.replace(star.span(), columns));
    }
  }

  private String columnsOf(Source source) {
    String name = Words.name(nameOf(source));
    List<Rows.Column> shown = block.scope().starOf(source);
    return shown.size() == source.rows.columns().stream().filter(Rows.Column::inStar).count()
        ? name + ".*"
        : shown.stream()
            .map(each -> name + "." + Words.name(each.name()))
            .collect(Collectors.joining(", "));
  }

  /** Gives a subquery an alias if it has none. */
  private String nameOf(Source source) {
    Join join = Objects.requireNonNull(source.join);
    if (join.name() != null) {
      return join.name();
    }
    String alias = ALIAS + block.scope().sources.indexOf(source);
    Span subquery = ((QueryTree.Derived) join.source()).query().span();
    edits.replace(edits.original().tokenAfter(subquery), ") AS " + alias);
    return alias;
  }

  private static boolean isStar(Output output) {
    return output.expression().form() == Form.STAR && output.expression().qualifier() == null;
  }
}
