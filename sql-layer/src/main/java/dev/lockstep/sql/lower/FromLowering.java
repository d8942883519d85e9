package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.BoundFrom;
import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.lower.value.EqualityKeys;
import java.util.List;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.Padding;
import dev.lockstep.sql.syntax.QueryTree;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.error.StatementException;
/** Lowers a FROM clause in the text of its statement. */
record FromLowering(QueryLowering queries, EditedText text) {
  void sources(List<BoundJoin> joins) throws StatementException {
    for (BoundJoin join : joins) {
      BoundJoin.Origin origin = join.origin();
      if (origin instanceof BoundJoin.Derived derived) {
        text.replace(derived.query().tree().span(), queries.source(derived.query()));
      } else if (origin instanceof BoundJoin.Packed packed) {
        text.replace(packed.query().tree().span(), queries.query(packed.query()));
      } else if (origin instanceof BoundJoin.Nested nested) {
        sources(nested.joins());
      } else if (origin instanceof BoundJoin.Table table && table.isHidden()) {
        Span name = ((QueryTree.Named) join.tree().source()).span();
        text.replace(name, "main." + text.original(name));
      }
      for (BoundJoin.Match match : join.merged()) {
        check(match);
      }
    }
  }

  /** Lowers the ON conditions and the arguments of functions. */
  void expressions(BoundFrom from) throws StatementException {
    queries.putAll(from.expressions(), text);
  }

  /** USING and NATURAL have no condition in which their columns could be converted. */
  private void check(BoundJoin.Match match) throws StatementException {
    String name = match.left().name();
    Operand left = Operand.of(name, match.left());
    Operand right = Operand.of(name, match.right());
    if (EqualityKeys.isCitext(left) && EqualityKeys.isCitext(right)) {
      throw Refusal.unsupported("USING and NATURAL cannot join the CITEXT " + name + "; write ON");
    }
    Padding.checkJoinColumns(left, right);
    queries.context().comparisons().unify(List.of(left, right));
  }
}
