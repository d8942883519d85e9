package dev.lockstep.importer.foreign;

import dev.lockstep.importer.core.ColumnKind;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Decides which sequences become AUTOINCREMENT columns. A sequence qualifies only if it generates
 * the primary key of a single table in steps of one. Other sequences are kept, and column defaults
 * call them with nextval().
 */
final class Identities {
  private Identities() {}

  static void assign(DumpContext context) {
    List<DumpTable> tables =
        context.schema().tables().stream().filter(table -> table.partitionOf == null).toList();
    Map<DumpSequence, Long> users =
        tables.stream()
            .flatMap(table -> table.columns().stream())
            .filter(column -> column.sequence != null)
            .collect(Collectors.groupingBy(column -> column.sequence, Collectors.counting()));
    for (DumpTable table : tables) {
      for (DumpColumn column : table.columns()) {
        if (column.sequence != null) {
          assign(context, table, column, users.get(column.sequence) > 1);
        }
      }
    }
  }

  private static void assign(
      DumpContext context, DumpTable table, DumpColumn column, boolean isShared) {
    DumpSequence sequence = column.sequence;

    boolean isKey = table.isWholePrimaryKey(column) && column.type.kind() == ColumnKind.WHOLE;
    if (isKey
        && !isShared
        && !sequence.isExisting
        && sequence.increment == 1
        && sequence.next > 0) {
      sequence.identityOf = table;

      if (sequence.isDeclared) {
        context
            .report()
            .changed(
                "sequences became identity columns, so nextval() no longer knows them",
                sequence.name.toString());
      }
    } else if (sequence.identityOf != null || context.isMySql() && !sequence.isDeclared) {
      // Import the column without automatic numbering. A nextval() default would not work, for one
      // of two reasons. The sequence may have been replaced by another table's AUTOINCREMENT. Or
      // the column uses MySQL's AUTO_INCREMENT, which does more than a default can: it replaces
      // NULL and advances past explicit values.
      context.report().leftOut("the numbering of " + table.nameOf(column));
      sequence.isDropped = !sequence.isExisting;
      column.sequence = null;
      return;
    }
    if (isKey) {
      // Declare the primary key as BIGINT. If it becomes AUTOINCREMENT, it has 64 bits anyway. If
      // it gets a nextval() default, INTEGER would not work: SQLite ignores the default of an
      // INTEGER PRIMARY KEY.
      column.type = DumpType.of("BIGINT");
    }
  }
}
