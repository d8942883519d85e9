package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.BoundJoin;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.lower.value.Context;
import dev.lockstep.sql.lower.value.Operand;
import dev.lockstep.sql.lower.value.RuntimeCheck;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Corrects USING and NATURAL for a wide decimal beside another number. SQLite rounds a long value
 * there, so that 1.00000000000000000001 would match 1. No long value has a true match.
 */
record MixedJoins(Context context) {
  private static final InvalidValueException FALSE_MATCH =
      new InvalidValueException(
          InvalidValueException.OUT_OF_RANGE,
          "USING and NATURAL cannot tell a long decimal from its rounding in an outer join; write"
              + " ON");

  /** Returns the conditions to add to WHERE. */
  List<String> conditions(List<BoundJoin> joins) {
    boolean isInner =
        joins.stream().noneMatch(join -> join.tree().isLeftOuter() || join.tree().isRightOuter());
    List<String> conditions = new ArrayList<>();
    for (BoundJoin join : joins) {
      for (BoundJoin.Match match : join.merged()) {
        boolean isLeftLong = isLong(match.left());
        Relation.Column narrow = isLeftLong ? match.right() : match.left();
        if (isLeftLong == isLong(match.right()) || narrow.is(Kind.REAL)) {
          continue;
        }
        String left = nameIn(joins, match.left().name());
        String right = nameIn(List.of(join), match.right().name());
        if (left != null && right != null) {
          String isFalse =
              "typeof(%s) = 'text' AND %s NOTNULL"
                  .formatted(isLeftLong ? left : right, isLeftLong ? right : left);
          conditions.add(
              isInner ? "NOT (" + isFalse + ")" : RuntimeCheck.around("1", isFalse, FALSE_MATCH));
        }
      }
    }
    return conditions;
  }

  private boolean isLong(Relation.Column column) {
    return context.longDecimals().ofStored(Operand.of(column.name(), column)).isLong();
  }

  /** Returns the qualified name of the first such column, or null if its source has no name. */
  private static @Nullable String nameIn(List<BoundJoin> joins, String column) {
    for (BoundJoin join : joins) {
      if (join.source().relation().column(column) != null) {
        String alias = join.source().alias();
        return alias == null ? null : Words.name(alias) + "." + Words.name(column);
      }
    }
    return null;
  }
}
