package dev.lockstep.sql.type.function;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.catalog.TableIndex;
import dev.lockstep.sql.lower.value.LongDecimals;
import dev.lockstep.sql.lower.value.StoredColumn;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.type.NumberTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;

/** Decides whether a cast to a decimal type gives a wide value. It does if one may be needed. */
final class WideCasts {
  private WideCasts() {}

  static ColumnType targetOf(Application cast) {
    ColumnType narrow = ColumnType.of(cast.syntax().name());
    Bound value = cast.operand(0);
    boolean isWide =
        narrow.widened().isWide()
            && LongDecimals.areKeptAt(cast.site(), value)
            && !isAlwaysShort(value, narrow);
    return isWide ? narrow.widened() : narrow;
  }

  /** An index may hold the narrow cast of narrow columns, and serves only the same SQL. */
  static ColumnType targetOf(Call cast) throws StatementException {
    ColumnType target = targetOf(cast.application());
    boolean mayBeIndexed =
        target.isWide()
            && !cast.context().computesResults()
            && !LongDecimals.readsWideColumn(cast.node())
            && StoredColumn.isIndexedIn(cast.node(), cast.context(), TableIndex::hasExpression);
    return mayBeIndexed ? target.narrowed() : target;
  }

  private static boolean isAlwaysShort(Bound value, ColumnType narrow) {
    SqlType type = value.type();
    if (value.literal() != null) {
      try {
        Coercion.cast(value.literal(), narrow);
        return true;
      } catch (InvalidValueException mayBeTooLong) {
        return false;
      }
    } else if (type.is(Kind.NULL) || (type.is(Kind.REAL) && narrow.scale() < 0)) {
      return true;
    }
    return narrow.scale() >= 0
        && (type.isInteger() || type.is(Kind.DECIMAL))
        && !NumberTypes.rounded(type, narrow.scale()).hasManyDigits();
  }
}
