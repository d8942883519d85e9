package dev.lockstep.sql.type;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.JsonType;
import dev.lockstep.sql.type.SqlType.Trait;
import java.util.List;

/**
 * The rules of JSON and JSONB. Besides these types there is <em>unchecked</em> JSON: the columns of
 * 0.2.0, and the results of SQLite's functions. It is converted where PostgreSQL's operators meet
 * it, and otherwise keeps SQLite's meaning.
 */
public final class JsonTypes extends TypeFamily {
  public static final SqlType JSON = SqlType.of(JsonType.JSON);
  public static final SqlType JSONB = SqlType.of(JsonType.JSONB);

  /** Whether a value is JSONB, checked or not. */
  public static boolean isJsonb(Typed value) {
    return value.type().matches(JSONB) || value.type().has(Trait.JSONB);
  }

  /** Whether a value is JSON or JSONB, checked or not. */
  public static boolean isJson(Typed value) {
    return isJsonb(value) || value.type().matches(JSON) || value.type().has(Trait.JSON);
  }

  /** Returns the type of a document that SQLite has made. */
  public static SqlType unchecked(boolean isJsonb) {
    return SqlType.DYNAMIC.with(isJsonb ? Trait.JSONB : Trait.JSON, true);
  }

  @Override
  boolean owns(SqlType type) {
    return type.custom() instanceof JsonType;
  }

  /** PostgreSQL cannot compare JSON, but 0.2.0 compares its text with anything. */
  @Override
  void checkComparison(String operator, List<? extends Typed> operands, SqlType type)
      throws StatementException {
    if (operands.stream().anyMatch(operand -> operand.type().matches(JSONB))) {
      super.checkComparison(operator, operands, JSONB);
    }
  }
}
