package dev.lockstep.sql.lower.value;

import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.BytesType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.type.BytesTypes;
import dev.lockstep.sql.type.SqlType;
import dev.lockstep.sql.type.SqlType.Kind;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The values of BYTEA, which SQLite holds as blobs. */
public final class BytesValues extends Representation {
  /** SQLite's functions that always give a blob. */
  private static final Set<String> GIVE_BLOBS =
      Set.of("matchinfo", "randomblob", "unhex", "zeroblob");

  BytesValues(Context context) {
    super(context);
  }

  @Override
  boolean owns(SqlType type) {
    return type.custom() instanceof BytesType;
  }

  @Override
  public Operand convert(Operand operand, ColumnType target, Use use, @Nullable String column)
      throws StatementException {
    boolean isBlob =
        operand.is(Form.BLOB)
            || (operand.is(Form.CALL) && GIVE_BLOBS.contains(operand.bound().ungrouped().name()));
    // A BLOB column stays as it is in a comparison, so that its index serves.
    return isBlob || (use == Use.COMPARE && operand.is(Kind.DYNAMIC) && !operand.adapts())
        ? operand.with(operand.sql(), BytesTypes.BYTEA)
        : super.convert(operand, target, use, column);
  }

  @Override
  public Operand toText(Operand operand) {
    return operand.marked("'\\x' || lockstep_encode(" + operand.sql() + ", 'hex')", SqlType.TEXT);
  }

  /** The conversion to a UUID takes its 16 bytes. */
  @Override
  Operand castTo(Operand operand, ColumnType target) {
    return operand.with(operand.sql(), SqlType.DYNAMIC);
  }
}
