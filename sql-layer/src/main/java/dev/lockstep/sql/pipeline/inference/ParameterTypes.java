package dev.lockstep.sql.pipeline.inference;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.pipeline.inference.StatementTypes.Parameter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the inferred types of a statement's parameters. The first use with a known type wins.
 */
public final class ParameterTypes {
  private final Map<Integer, Parameter> found = new HashMap<>();

  /** Returns the parameter's type, or {@link ValueType#NULL} if none has been inferred yet. */
  public ValueType type(int number) {
    Parameter parameter = found.get(number);
    return parameter == null ? ValueType.NULL : parameter.type();
  }

  /**
   * Records the type inferred for parameter {@code number} from one place where the statement uses
   * it. Does nothing if the type is unknown or the parameter already has a type.
   */
  public void meets(int number, ValueType type, Nullability nullability) {
    if (type.isKnown()) {
      found.putIfAbsent(number, new Parameter(type, nullability));
    }
  }

  /** Records that the parameter is stored in the given column. */
  public void stored(int number, CatalogTable.Column column) {
    // A rowid column accepts NULL, for which SQLite generates a value.
    boolean never = column.notNull() && !column.rowid();
    meets(number, ValueType.of(column), never ? Nullability.NEVER : Nullability.POSSIBLE);
  }

  public int greatestNumber() {
    return found.isEmpty() ? 0 : Collections.max(found.keySet());
  }

  public List<Parameter> list(int count) {
    List<Parameter> list = new ArrayList<>(count);
    for (int i = 1; i <= count; i++) {
      list.add(found.getOrDefault(i, Parameter.UNKNOWN));
    }
    return list;
  }
}
