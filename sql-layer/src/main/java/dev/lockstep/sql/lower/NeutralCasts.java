package dev.lockstep.sql.lower;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.legacy.MarkedTypes;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.List;
import java.util.function.Predicate;

/**
 * Tells which casts in lowered SQL change no value. PostgreSQL ignores them when it seeks an index,
 * and pg_dump adds them: {@code lower((email)::text)}.
 *
 * @param nodes give the types of the columns
 */
record NeutralCasts(List<Bound> nodes) implements Predicate<Expression> {
  @Override
  public boolean test(Expression cast) {
    SqlType target = MarkedTypes.read(cast.name());
    Expression value = cast.operand(0).ungrouped();
    if (target == null) {
      return false;
    } else if (target.is(Kind.INTEGER)) {
      return isColumn(value, type -> type.is(Kind.INTEGER));
    }
    return isPlainText(target)
        && !cast.name().contains("(")
        && switch (value.form()) {
          case STRING -> true;
          case CAST -> test(value);
          default -> isColumn(value, NeutralCasts::isPlainText);
        };
  }

  private boolean isColumn(Expression value, Predicate<SqlType> hasType) {
    Predicate<Bound> isSame =
        part ->
            part.form() == Form.COLUMN
                && SqlNames.same(part.name(), value.name())
                && hasType.test(part.type());
    return value.form() == Form.COLUMN && nodes.stream().anyMatch(node -> node.contains(isSame));
  }

  private static boolean isPlainText(SqlType type) {
    return type.is(Kind.TEXT) && !type.isFixedLength() && type.custom() == null;
  }
}
