package dev.lockstep.sql.routine.procedure;

import dev.lockstep.sql.runtime.compute.PackedRows;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import java.util.StringJoiner;

/** Writes the query that reads {@link PackedRows}. */
final class PackedQuery {
  private PackedQuery() {}

  /** Returns the query for all columns of the rows that an expression holds. */
  static String of(List<Field> fields, String rows) {
    StringJoiner cells =
        new StringJoiner(", ", "SELECT ", " FROM json_each(" + rows + ") AS lockstep_rows");
    for (int i = 0; i < fields.size(); i++) {
      Field field = fields.get(i);
      cells.add(
          "%s(lockstep_rows.value, %s, %s) AS %s"
              .formatted(
                  PackedRows.CELL, i, field.type().typed("NULL"), SqlNames.quoted(field.name())));
    }
    return cells.toString();
  }
}
