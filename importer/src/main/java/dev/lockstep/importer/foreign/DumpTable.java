package dev.lockstep.importer.foreign;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A table of a dump, collected from all statements that define it. */
final class DumpTable extends DumpRelation {
  final List<DumpConstraint> constraints = new ArrayList<>();

  /** The parent tables listed in this table's INHERITS clause (PostgreSQL). */
  final List<DumpTable> inheritsFrom = new ArrayList<>();

  /** The table of which this one is a partition, or null. */
  DumpTable partitionOf;

  /** Whether the table has PARTITION BY, so that all its rows are in partitions. */
  boolean isPartitioned;

  /**
   * The MySQL collation of text columns without a COLLATE clause; empty for the server's default.
   */
  String defaultCollation = "";

  /** Whether the first pass over the dump has seen an INSERT or COPY for this table yet. */
  boolean hasRows;

  /** The columns in declaration order, keyed by lower-case name. */
  private final Map<String, DumpColumn> columns = new LinkedHashMap<>();

  DumpTable(DumpName name) {
    super(name);
  }

  /** Adds a column, or replaces the column of that name in its position. */
  void put(DumpColumn column) {
    columns.put(SqlNames.lower(column.name), column);
  }

  /**
   * Records that the dump inserts rows into this table. The first call also saves the current value
   * of each column's sequence. Values generated for those rows continue from the saved value, even
   * if a later statement in the dump changes the sequence.
   */
  void noteRows() {
    if (!hasRows) {
      hasRows = true;
      for (DumpColumn column : columns.values()) {
        column.counterBeforeRows = column.sequence == null ? 0 : column.sequence.last();
      }
    }
  }

  List<DumpColumn> columns() {
    return List.copyOf(columns.values());
  }

  /** The column of that name, or null. */
  DumpColumn findColumn(String columnName) {
    return columns.get(SqlNames.lower(columnName));
  }

  DumpColumn column(String columnName) throws ImportException {
    DumpColumn column = findColumn(columnName);
    if (column == null) {
      throw new ImportException("table " + name + " has no column " + columnName);
    }
    return column;
  }

  /** The columns of the primary key, in lower case. */
  List<String> primaryKey() {
    return constraints.stream()
        .filter(constraint -> constraint.kind() == DumpConstraint.Kind.PRIMARY_KEY)
        .flatMap(key -> key.columnNames().stream())
        .toList();
  }

  boolean isWholePrimaryKey(DumpColumn column) {
    return primaryKey().equals(List.of(SqlNames.lower(column.name)));
  }

  /** The table that receives this table's rows: itself, unless it is a partition. */
  DumpTable root() {
    DumpTable root = this;
    while (root.partitionOf != null) {
      root = root.partitionOf;
    }
    return root;
  }

  /** Returns the column's name for the import report, as {@code table.column}. */
  String nameOf(DumpColumn column) {
    return targetName + "." + column.name;
  }
}
