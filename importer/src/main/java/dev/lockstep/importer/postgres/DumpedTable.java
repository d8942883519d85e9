package dev.lockstep.importer.postgres;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.SourcePosition;
import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.dialect.DumpToken;
import dev.lockstep.importer.dialect.DumpTokens;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A table that a dump creates. pg_dump spreads its definition over several statements. The import
 * joins them, because a node derives a table's storage from the keys in its CREATE TABLE.
 */
final class DumpedTable {
  final DumpName name;
  final SourcePosition place;

  /** The columns in their order, by name. */
  final Map<String, DumpedColumn> columns = new LinkedHashMap<>();

  /** The constraints that go into CREATE TABLE. */
  final List<DumpTokens> constraints = new ArrayList<>();

  /** The actions of ALTER TABLE that follow the creation of all tables, such as foreign keys. */
  final List<DumpTokens> actions = new ArrayList<>();

  final List<DumpDefinition> indexes = new ArrayList<>();

  /** The tables in the INHERITS clause. */
  final List<DumpedTable> parents = new ArrayList<>();

  /** The table of which this one is a partition, or null. */
  DumpedTable partitionOf;

  /** Whether the table has PARTITION BY, so that all its rows are in partitions. */
  boolean isPartitioned;

  /** Whether the statements read so far have written rows into this table. */
  boolean hasRows;

  /** The first action that has followed those rows and would change later ones, or null. */
  String actionAfterRows;

  /** The sequence that a serial key has replaced, or null. */
  DumpName serialSequence;

  DumpedTable(DumpName name, SourcePosition place) {
    this.name = name;
    this.place = place;
  }

  /** Adds a column or constraint of CREATE TABLE. */
  void add(DumpTokens element) throws ImportException {
    if (DumpedColumn.rule(element).isAt("FOREIGN")) {
      actions.add(DumpTokens.words("ADD").followedBy(element));
      return;
    } else if (isConstraint(element) || element.isAt("LIKE")) {
      constraints.add(element);
      return;
    }
    String column = element.take().folded();
    for (String other : columns.keySet()) {
      if (SqlNames.same(other, column) && !other.equals(column)) {
        throw new ImportException(
            "the columns %s and %s of %s differ only in case; rename one of them"
                .formatted(other, column, name));
      }
    }
    DumpedColumn definition = DumpedColumn.of(column, element);
    columns.put(column, definition);
    for (DumpTokens clause : List.copyOf(definition.clauses())) {
      DumpTokens rule = DumpedColumn.rule(clause);
      if (rule.isAt("REFERENCES")) {
        // The parent table may be created later than this one.
        definition.clauses().remove(clause);
        actions.add(
            DumpTokens.words("ADD")
                .followedBy(clause.before(rule))
                .followedBy(DumpTokens.words("FOREIGN KEY ("))
                .followedBy(DumpTokens.of(DumpToken.name(column, true)))
                .followedBy(DumpTokens.words(")"))
                .followedBy(rule));
      }
    }
  }

  static boolean isConstraint(DumpTokens element) {
    return element.isAt("CONSTRAINT", "CHECK", "UNIQUE", "PRIMARY", "FOREIGN", "NOT")
        || element.isAt("EXCLUDE") && (element.peek(1).is("USING") || element.peek(1).is("("));
  }

  void inheritColumns(DumpedTable parent) {
    parent.columns.forEach((column, definition) -> columns.put(column, definition.inherited()));
  }

  List<DumpTokens> checks() {
    return constraints.stream().filter(each -> DumpedColumn.rule(each).isAt("CHECK")).toList();
  }

  /** Returns the column that is the whole primary key, or null. */
  DumpedColumn keyColumn() {
    for (DumpTokens constraint : constraints) {
      DumpTokens rule = DumpedColumn.rule(constraint);
      if (rule.skip("PRIMARY", "KEY")) {
        List<DumpTokens> keys = rule.group().items();
        return keys.size() == 1 ? columns.get(keys.get(0).peek().folded()) : null;
      }
    }
    return null;
  }

  /** Returns the table that receives this table's rows: itself, unless it is a partition. */
  DumpedTable root() {
    return partitionOf == null ? this : partitionOf.root();
  }
}
