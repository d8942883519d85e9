package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.BoundFrom;
import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.lower.value.EqualityKeys;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.Padding;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.syntax.QueryTree.Join;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import dev.lockstep.sql.syntax.text.Words;
import java.util.List;
import java.util.stream.Collectors;

/** Lowers a FROM clause in the text of its statement. */
record FromLowering(QueryLowering queries, EditedText text) {
  void sources(List<BoundJoin> joins) throws StatementException {
    for (BoundJoin join : joins) {
      BoundJoin.Origin origin = join.origin();
      if (origin instanceof BoundJoin.Derived derived) {
        text.replace(derived.query().tree().span(), queries.source(derived.query()));

      } else if (origin instanceof BoundJoin.Common common && common.query() != null) {

        if (common.otherName() != null) {
          Span name = ((QueryTree.Named) join.tree().source()).span();
          String alias = join.tree().alias() == null ? " AS " + text.original(name) : "";
          text.replace(name, common.otherName() + alias);
        }
      } else if (origin instanceof BoundJoin.Packed packed) {
        text.replace(packed.query().tree().span(), queries.query(packed.query()));
      } else if (origin instanceof BoundJoin.Pivot pivot) {
        pivot(pivot);
      } else if (origin instanceof BoundJoin.Unpivot unpivot) {
        unpivot(unpivot);
      } else if (origin instanceof BoundJoin.Nested nested) {
        sources(nested.joins());

      } else if (origin instanceof BoundJoin.Table table && table.isHidden()) {
        Span name = ((QueryTree.Named) join.tree().source()).span();
        text.replace(name, "main." + text.original(name));
      }
      if (!join.tree().columns().isEmpty() && !(origin instanceof BoundJoin.Inlined)) {
        completeColumnList(join);
      }
      for (BoundJoin.Match match : join.merged()) {
        check(match);
      }
    }
  }

  /** Adds the names that the list after an alias leaves out, since Calcite needs them all. */
  private void completeColumnList(BoundJoin join) {
    List<String> unlisted =
        join.source().relation().columns().stream()
            .skip(join.tree().columns().size())
            .map(Relation.Column::name)
            .toList();
    if (!unlisted.isEmpty()) {
      text.replace(endOfColumnList(join.tree()), ", " + names(unlisted) + ")");
    }
  }

  /** Returns the last parenthesis before the condition of an entry. */
  private Span endOfColumnList(Join join) {
    int start = join.span().start();
    int end = join.on() == null ? join.span().end() : join.on().span().start();
    String entry = text.original(new Span(start, end));
    List<SqlToken> closing =
        SqlTokens.of(entry).stream().filter(token -> token.isSymbol(entry, ')')).toList();
    SqlToken last = closing.get(closing.size() - (join.using().isEmpty() ? 1 : 2));
    return new Span(start + last.start(), start + last.end());
  }

  /** Lowers the ON conditions and the arguments of functions. */
  void expressions(BoundFrom from) throws StatementException {
    queries.putAll(from.expressions(), text);
    inlineFunctions(from.joins());
  }

  /** Replaces the calls with their queries. The conditions must be lowered before. */
  private void inlineFunctions(List<BoundJoin> joins) throws StatementException {
    for (BoundJoin join : joins) {
      Join tree = join.tree();
      if (join.origin() instanceof BoundJoin.Inlined function) {
        String on = tree.on() == null ? "" : " ON " + text.current(tree.on().span());
        String using = tree.using().isEmpty() ? "" : " USING (" + names(tree.using()) + ")";
        text.replace(tree.span(), source(function) + on + using);
      } else if (join.origin() instanceof BoundJoin.Nested nested) {
        inlineFunctions(nested.joins());
      }
    }
  }

  String source(BoundJoin.Inlined function) throws StatementException {
    if (function.isLateral()) {
      queries.context().noteAnalyticalForm();
    }
    return "%s(%s) AS %s"
        .formatted(
            function.isLateral() ? "LATERAL " : "",
            queries.source(function.query()),
            Words.name(function.alias()));
  }

  static String names(List<String> names) {
    return names.stream().map(Words::name).collect(Collectors.joining(", "));
  }

  private void pivot(BoundJoin.Pivot pivot) throws StatementException {
    input(pivot.input());
    queries.putAll(pivot.aggregates(), text);
    for (BoundJoin.PivotValue entry : pivot.values()) {
      Row row = queries.expressions().row(entry.value());
      for (int i = 0; i < Math.min(pivot.keys().size(), row.values().size()); i++) {
        Operand key = Operand.of(Words.name(pivot.keys().get(i).name()), pivot.keys().get(i));
        List<Operand> sides =
            queries.context().comparisons().compare("=", List.of(key, row.values().get(i)));
        // Calcite compares the column itself, so a value that needs a key stays as it is.
        if (sides.get(0).sql().equals(key.sql())) {
          row.values().set(i, sides.get(1));
        }
      }
      String alias = entry.name() == null ? "" : " AS " + SqlNames.quoted(entry.name());
      text.replace(entry.value().place(), row.sql() + alias);
    }
  }

  private void unpivot(BoundJoin.Unpivot unpivot) throws StatementException {
    input(unpivot.input());
    queries.putAll(unpivot.keys(), text);
    for (List<Relation.Column> columns : unpivot.measures()) {
      // Refuses columns that would have to be converted.
      queries
          .context()
          .comparisons()
          .unify(columns.stream().map(column -> Operand.of(column.name(), column)).toList());
    }
  }

  private void input(BoundJoin join) throws StatementException {
    sources(List.of(join));
    inlineFunctions(List.of(join));
  }

  /** USING and NATURAL have no condition in which their columns could be converted. */
  private void check(BoundJoin.Match match) throws StatementException {
    String name = match.left().name();

    Operand left = Operand.of(name, match.left());
    Operand right = Operand.of(name, match.right());
    if (EqualityKeys.isIndexedByKey(left) && left.type().matches(right.type())) {
      throw Refusal.unsupported(
          "USING and NATURAL cannot join the %s %s; write ON"
              .formatted(left.type().customType().name(), name));
    }
    Padding.checkJoinColumns(left, right);
    queries.context().comparisons().unify(List.of(left, right));
  }
}
