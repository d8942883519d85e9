package dev.lockstep.importer.postgres;

import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.dialect.DumpTokens;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** All that a dump of PostgreSQL has besides its rows. {@link OutlineReader} fills it. */
final class DumpOutline {
  /** The DROP statements of {@code pg_dump --clean}. */
  final List<DumpTokens> drops = new ArrayList<>();

  /** Schemas, types, sequences, tables and the like, in the order of the dump. */
  final List<DumpDefinition> beforeRows = new ArrayList<>();

  /** Views, triggers, comments and the like, in the order of the dump. */
  final List<DumpDefinition> afterRows = new ArrayList<>();

  /**
   * The routines by name. Those of one name come or stay out together, or callers could get the
   * wrong one.
   */
  final Map<DumpName, DumpDefinition> routines = new LinkedHashMap<>();

  final Map<DumpName, DumpedTable> tables = new LinkedHashMap<>();

  /** The tables that are no partitions, in the order in which the import creates them. */
  List<DumpedTable> creationOrder;

  /** The tables that the dump writes to without creating them. */
  final Set<DumpName> otherTables = new LinkedHashSet<>();

  /** The tables that are left out because they have no columns, which SQLite does not allow. */
  final Set<DumpName> tablesWithoutColumns = new LinkedHashSet<>();

  /** The calls of setval that have constant arguments. */
  final List<DumpTokens> sequenceValues = new ArrayList<>();

  /** The statements on owners and rights, in the order of the dump. */
  final List<DumpTokens> rights = new ArrayList<>();

  final Set<DumpName> tablesWithRowSecurity = new LinkedHashSet<>();

  /** Whether the dump has statements that read rows, such as UPDATE. */
  boolean readsRows;

  /** Whether the dump alters a table that it does not create, before its rows. */
  boolean altersOtherTables;

  List<DumpDefinition> definitions() {
    return Stream.of(beforeRows, routines.values(), afterRows).flatMap(Collection::stream).toList();
  }

  /** Returns the definition of a table, sequence, type or view, or null. */
  DumpDefinition find(DumpName name) {
    return Stream.concat(beforeRows.stream(), afterRows.stream())
        .filter(each -> name.equals(each.name()) && !each.kind().matches("trigger|schema"))
        .findFirst()
        .orElse(null);
  }
}
