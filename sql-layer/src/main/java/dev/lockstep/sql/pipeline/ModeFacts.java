package dev.lockstep.sql.pipeline;

import dev.lockstep.sql.pipeline.inference.StatementTypes;
import dev.lockstep.sql.pipeline.standard.TranslatedStatement;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.ColumnInfo;
import dev.lockstep.sql.pipeline.statement.ModeEffects;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.text.StatementKind;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * What the binder has found out about a statement in the standard mode.
 *
 * @param sql the text that was bound
 */
record ModeFacts(String sql, TranslatedStatement translated) {

  /** Adds the binder's types, conversions and warnings to the facts of the lowered text. */
  AnalyzedStatement appliedTo(AnalyzedStatement compiled) {
    List<ColumnInfo> columns = new ArrayList<>(compiled.columns());
    boolean isTyped =
        compiled.kind() != StatementKind.EXPLAIN
            && translated.resultTypes().size() == columns.size();
    List<ColumnType> types = isTyped ? translated.resultTypes() : List.of();
    for (int i = 0; i < types.size(); i++) {
      columns.set(i, typed(columns.get(i), types.get(i)));
    }
    return compiled.withMode(
        new ModeEffects(
            sql,
            translated.parameters(),
            translated.checks(),
            translated.warnings(),
            List.of(),
            types,
            isTyped
                ? translated.description()
                : new StatementTypes(List.of(), translated.description().parameters()),
            translated.rules()),
        columns);
  }

  /**
   * Sets the declared type of a computed column if clients could not infer that type from the
   * values, as for BOOLEAN or DATE. Returns other columns unchanged.
   */
  private static ColumnInfo typed(ColumnInfo column, ColumnType type) {
    return switch (type.kind()) {
      case BOOLEAN, DECIMAL, DATE, TIME, TIMESTAMP, UUID, CUSTOM ->
          column.declaredType().isEmpty()
              ? new ColumnInfo(column.label(), column.table(), type.sql())
              : column;
      case TEXT, ANY -> withPaddedLength(column, type);
      case INTEGER, REAL -> column;
    };
  }

  /**
   * Declares a column as {@code CHAR(n)} exactly if the driver must pad it. SQLite declares no type
   * for an expression, and for a UNION only the type of one SELECT.
   */
  private static ColumnInfo withPaddedLength(ColumnInfo column, ColumnType type) {
    ColumnType declared = ColumnType.of(column.declaredType());
    boolean pads =
        type.variant() == ColumnType.Variant.FIXED_LENGTH
            || declared.variant() == ColumnType.Variant.FIXED_LENGTH;
    return pads && !declared.equals(type) ? new ColumnInfo(column.label(), "", type.sql()) : column;
  }
}
