package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.BoundQuery;
import dev.lockstep.sql.bind.tree.BoundSelect;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.InetType;
import dev.lockstep.sql.syntax.Detail;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Refuses RANGE with an offset if SQLite would add that to a value in other units. */
final class Frames {
  /** The sort key of each window of the WINDOW clause that has one, by its lower-case name. */
  private final Map<String, Bound> namedKeys = new HashMap<>();

  private Frames() {}

  static void check(BoundSelect select, List<BoundQuery.SortKey> orderBy)
      throws StatementException {
    Frames frames = new Frames();
    for (int i = 0; i < select.windows().size(); i++) {
      Bound key = frames.sortKeyOf(select.windows().get(i));
      if (key != null) {
        frames.namedKeys.put(SqlNames.lower(select.tree().windows().get(i).name()), key);
      }
    }
    frames.check(select.results().values());
    frames.check(select.clauses());
    frames.check(orderBy.stream().map(BoundQuery.SortKey::node).toList());
  }

  private void check(List<Bound> nodes) throws StatementException {
    for (Bound node : nodes) {
      Bound key =
          node.form() == Form.WINDOW && node.name().equals("RANGE") ? sortKeyOf(node) : null;
      if (key != null && hasOtherUnits(key.type())) {
        throw Refusal.unsupported(
            "RANGE with an offset cannot be ordered by a "
                + key.type().description()
                + "; order by whole days, seconds or cents");
      }
      check(node.operands());
      check(node.clauses());
    }
  }

  /** Returns the last key of a window's ORDER BY, which may be that of the window it extends. */
  private @Nullable Bound sortKeyOf(Bound window) {
    List<Bound> keys = window.operands();
    if (!keys.isEmpty() && keys.get(keys.size() - 1).form() == Form.SORT_KEY) {
      return keys.get(keys.size() - 1);
    }
    return window.detail() instanceof Detail.Window own && own.base() != null
        ? namedKeys.get(SqlNames.lower(own.base()))
        : null;
  }

  private static boolean hasOtherUnits(SqlType type) {
    return type.custom() instanceof InetType
        || type.isMoment()
        || type.isInterval()
        || (type.is(Kind.DECIMAL) && type.scale() != 0);
  }
}
