package dev.lockstep.sql.facts.rows;

import dev.lockstep.sql.facts.bytecode.Instruction;
import dev.lockstep.sql.facts.bytecode.RecentPrograms;
import dev.lockstep.sql.facts.rows.ControlFlow.NotUnderstoodException;
import dev.lockstep.sql.facts.rows.RowWrite.Kind;
import dev.lockstep.sql.runtime.connection.ScriptConnection;
import dev.lockstep.sql.runtime.function.NextValueFunction;
import dev.lockstep.sql.runtime.stored.CounterUpdate;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes the {@link KeyRange}s that one statement reads and may change, for given parameters
 * under one schema. The ranges are derived from SQLite's bytecode, so they cover views, triggers
 * and key checks. When in doubt, a range is made wider. Immutable.
 *
 * <p>Parameters are passed as one row per execution in a batch. Values are Long, Double, String,
 * byte[] or null.
 */
public final class StatementRanges {
  /** The ranges of a statement that may read and change anything. */
  public static final StatementRanges OPAQUE =
      new StatementRanges(List.of(), List.of(), Map.of(), Map.of(), Set.of());

  /**
   * The table in which SQLite stores AUTOINCREMENT counters. When an INSERT uses its counter, that
   * counts as an access to the INSERT's target table, not to this one.
   */
  static final String COUNTERS = "sqlite_sequence";

  private static final Logger LOG = LoggerFactory.getLogger(StatementRanges.class);
  private static final List<Object[]> NO_PARAMETERS = List.<Object[]>of(new Object[0]);
  private static final List<String> FUNCTIONS_OF_THE_SESSION =
      List.of("last_insert_rowid", "changes", "total_changes", "lockstep_lock", "lockstep_unlock");
  private static final List<String> TABLE_FUNCTIONS =
      List.of("json_each", "json_tree", "jsonb_each", "jsonb_tree");

  final List<Scan> scans;
  final List<RowWrite> writes;

  /** The tables in which the statement adds rows and changes none. */
  final Set<String> insertOnlyTables;

  /**
   * Describes the rows that the statement's searches will find, where those rows can be queried in
   * advance, for example to learn a join's keys. The map's key is the position of the search
   * instruction in SQLite's bytecode.
   */
  private final Map<Integer, List<Scan>> sources;

  /** For each table, the columns that the statement's updates set. */
  private final Map<Table, Long> updated;

  /**
   * The scans whose key ranges can be narrowed by first running a query, for example to find a
   * join's keys or the last row within a LIMIT.
   */
  private final Set<Scan> resolvable;

  private final Set<String> appendedTables;
  private final Set<String> visibleRowids;

  /** The ranges that apply if each of their {@link #patterns} has a prefix, or null. Set once. */
  private StatementRanges withPrefixes;

  /** The tables that calls of {@code nextval()} may update. Set once. */
  private List<KeyRange> sequences = List.of();

  /** The table whose rowid this INSERT returns as {@code rowid}, or null. Set once. */
  private Table returnedRowid;

  /** The ranges of each statement if this is a program, otherwise null. Set once. */
  private Map<String, StatementRanges> parts;

  /** See {@link #rowByRow()}. Set once. */
  private String rowByRow;

  /** Null unless this is an upsert that may leave a stored row as it is. Set once. */
  WatchedUpsert upsert;

  /** Null for a program, and for what is no query, INSERT, UPDATE or DELETE. Set once. */
  private OtherRows otherRows;

  /** The pattern parameters whose prefixes bound the scans. */
  private final List<PatternParameter> patterns;

  StatementRanges(
      List<Scan> scans,
      List<RowWrite> writes,
      Map<Integer, List<Scan>> sources,
      Map<Table, Long> updated,
      Set<String> visibleRowids) {
    this.scans = scans;
    this.writes = List.copyOf(writes);
    this.insertOnlyTables = RowWrite.insertOnlyTables(scans, writes);
    this.sources = Map.copyOf(sources);
    this.updated = Map.copyOf(updated);
    this.visibleRowids = Set.copyOf(visibleRowids);
    patterns = scans.stream().flatMap(Scan::patterns).distinct().toList();
    resolvable =
        scans.stream()
            .filter(scan ->
                scan.limit != null
                    || scan.cells().stream().anyMatch(cell -> !sourcesOf(cell).isEmpty()))
            .collect(Collectors.toUnmodifiableSet());
    appendedTables =
        writes.stream()
            .filter(write -> !write.newRowids().isEmpty())
            .map(write -> write.table().name)
            .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Analyses a query, INSERT, UPDATE or DELETE.
   *
   * @throws SQLException if the statement does not compile, or the database fails
   */
  public static StatementRanges of(String sql, Schema schema) throws SQLException {
    return of(sql, schema, new RecentPrograms(schema.connection()));
  }

  /** Like {@link #of(String, Schema)}, but reuses the bytecode of a recent compilation. */
  public static StatementRanges of(String sql, Schema schema, RecentPrograms programs)
      throws SQLException {
    String reserved = CounterUpdate.reservedTable(sql);
    if (reserved != null) {
      return ofReservation(SqlNames.lower(reserved));
    }
    String exact = FloorSubquery.exactFormOf(sql);
    List<Instruction> code = programs.listingOf(exact == null ? sql : exact);
    if (isOpaque(code, schema)) {
      return OPAQUE;
    }
    StatementRanges ranges = find(sql, code, schema, exact != null);
    ranges.sequences = sequencesOf(code, schema);
    ranges.returnedRowid = ranges.findReturnedRowid(sql, schema);
    if (code.stream().anyMatch(op -> op.is("Clear") && op.start() == 0)) {
      List<SqlToken> tokens = SqlTokens.of(sql);
      int last = tokens.size() - (tokens.getLast().isSymbol(sql, ';') ? 2 : 1);
      ranges.rowByRow = sql.substring(0, tokens.get(last).end()) + " WHERE 1";
    }
    ranges.upsert =
        code.stream().anyMatch(op -> op.is("NoConflict") || op.is("NotExists"))
            ? WatchedUpsert.of(sql, ranges::writtenTable)
            : null;
    ranges.otherRows = new OtherRows(sql, code, ranges.changesStoredRows());
    if (ranges.withPrefixes != null) {
      ranges.withPrefixes.upsert = ranges.upsert;
      ranges.withPrefixes.otherRows = ranges.otherRows;
      ranges.withPrefixes.sequences = ranges.sequences;
      ranges.withPrefixes.returnedRowid = ranges.returnedRowid;
    }
    return ranges;
  }

  /** A reservation of serial keys changes no row, and so must outdate no transaction's reads. */
  private static StatementRanges ofReservation(String table) {
    StatementRanges ranges =
        new StatementRanges(List.of(), List.of(), Map.of(), Map.of(), Set.of());
    ranges.sequences = List.of(KeyRange.counterOf(table));
    return ranges;
  }

  /**
   * Combines the statements of a program. Their keys are not known until it runs, so the result has
   * all rows of their tables, but only the columns that they use.
   */
  public static StatementRanges ofProgram(Map<String, StatementRanges> parts) {
    Map<Table, Scan> scans = new LinkedHashMap<>();
    List<RowWrite> writes = new ArrayList<>();
    Set<String> visibleRowids = new HashSet<>();
    Set<KeyRange> sequences = new HashSet<>();
    for (StatementRanges part : parts.values()) {
      if (part.isOpaque()) {
        return OPAQUE;
      }
      for (Scan scan : part.scans) {
        Scan all = scans.computeIfAbsent(scan.table, table -> new Scan(table, 0));
        all.columns |= scan.columns | scan.constrained();
      }
      part.writes.forEach(write -> writes.add(write.ofAnyRow()));
      visibleRowids.addAll(part.visibleRowids);
      sequences.addAll(part.sequences);
    }
    StatementRanges ranges =
        new StatementRanges(List.copyOf(scans.values()), writes, Map.of(), Map.of(), visibleRowids);
    ranges.sequences = List.copyOf(sequences);
    ranges.parts = Map.copyOf(parts);
    return ranges;
  }

  /** Returns the ranges of a program's statements by their SQL, or null if this is no program. */
  public Map<String, StatementRanges> parts() {
    return parts;
  }

  /**
   * If SQLite would empty a table without showing its rows to the update hook, returns this DELETE
   * with a condition that prevents that. Otherwise returns null.
   */
  public String rowByRow() {
    return rowByRow;
  }

  /**
   * Returns the layout of a table that the statement writes, or null if no rowid names its rows.
   */
  public RowLayout layoutOf(String table) {
    Table written = writtenTable(table);
    return written == null ? null : written.rowLayout();
  }

  /** Whether the update hook may miss a change of the table, or report it as another kind. */
  public boolean mayEscapeHook(String table) {
    return parts != null
        ? parts.values().stream().anyMatch(part -> part.mayEscapeHook(table))
        : writes.stream().anyMatch(write -> !write.hooked() && write.table().name.equals(table));
  }

  /** Whether the statement may give a rowid to a row that it inserts into the table. */
  public boolean mayGiveRowid(String table) {
    return parts != null
        ? parts.values().stream().anyMatch(part -> part.mayGiveRowid(table))
        : writes.stream()
            .filter(write -> write.kind() == Kind.INSERT && write.table().name.equals(table))
            .anyMatch(write -> !write.alwaysChoosesRowid());
  }

  /** Whether the statement's only write is an insert into a table that does not refer to itself. */
  public boolean onlyAddsRowsInOrder() {
    return writes.size() == 1
        && writes.getFirst().kind() == Kind.INSERT
        && writes.getFirst().hooked()
        && !writes.getFirst().table().rowLayout().refersToItself();
  }

  /** Whether the statement is one insert that reads only to check its keys and foreign keys. */
  public boolean readsOnlyToCheck() {
    return writes.size() == 1
        && scans.stream().filter(scan -> !scan.checksUniqueness).count()
            <= writes.getFirst().table().foreignKeys.size();
  }

  private Table writtenTable(String name) {
    return writes.stream()
        .map(RowWrite::table)
        .filter(table -> table.name.equals(name))
        .findFirst()
        .orElse(null);
  }

  /** Whether the statement may update or delete rows. */
  public boolean changesStoredRows() {
    return writes.stream().anyMatch(write -> write.kind() != Kind.INSERT);
  }

  /**
   * Whether the values of a stored row alone decide if the statement changes it or makes it a
   * parent, apart from the clock and random numbers. Of a program that is so only if its statements
   * cannot steer each other, which a loop around one of them can.
   */
  public boolean picksRowsByOwnValues() {
    if (parts == null) {
      return otherRows != null && !otherRows.mayDecide();
    }
    List<StatementRanges> onTables =
        parts.values().stream().filter(part -> !part.usesNoTable()).toList();
    return (onTables.size() == 1 || !changesStoredRows())
        && onTables.stream().allMatch(StatementRanges::picksRowsByOwnValues);
  }

  /** Whether the statement writes to a table with a foreign key to this one. */
  public boolean mayReferTo(String parent) {
    return writes.stream()
        .flatMap(write -> write.table().foreignKeys.stream())
        .anyMatch(key -> key.parent().name.equals(parent));
  }

  /** Whether the statement inserts into a table with an exclusion constraint. */
  public boolean insertsUnderExclusion() {
    return writes.stream()
        .anyMatch(write -> write.kind() == Kind.INSERT && !write.table().exclusionKeys.isEmpty());
  }

  /** Returns the {@linkplain ComputedKey computed keys} against which new values are checked. */
  public List<KeyRange> checkedComputedKeys() {
    List<KeyRange> keys = new ArrayList<>(0);
    for (RowWrite write : writes) {
      for (ComputedKey key : write.table().computedKeys) {
        if (write.kind() != Kind.DELETE && key.dependsOn(write.rows().columns)) {
          keys.add(KeyRange.wholeTable(key.index.name));
        }
      }
    }
    return keys;
  }

  /** Whether the statement reads the rows of sequences, and no others. */
  public boolean readsOnlySequences() {
    return !scans.isEmpty()
        && scans.stream().allMatch(scan -> scan.table.columns.equals(SequenceUpdate.COLUMN_NAMES));
  }

  /** Whether the statement only computes values. */
  public boolean usesNoTable() {
    return !isOpaque() && scans.isEmpty() && writes.isEmpty();
  }

  private Table findReturnedRowid(String sql, Schema schema) throws SQLException {
    InsertText text =
        appendedTables.stream().anyMatch(this::seesRowidsOf) ? InsertText.of(sql) : null;
    Table table =
        text != null && appendedTables.contains(text.table) ? schema.table(text.table) : null;
    return table != null && text.returnsRowidOf(table) ? table : null;
  }

  /** Whether the table's rowids are keys to the client: declared, or returned by this INSERT. */
  boolean usesRowidAsKey(Table table) {
    return table.rowidIsDeclared || table == returnedRowid;
  }

  /** If a program calls {@code nextval()}, returns the tables that its strings name. */
  private static List<KeyRange> sequencesOf(List<Instruction> code, Schema schema) {
    if (code.stream().noneMatch(op -> op.calls(NextValueFunction.NAME))) {
      return List.of();
    }
    List<KeyRange> named =
        code.stream()
            .filter(op -> op.is("String8"))
            .map(op -> KeyRange.wholeTable(NextValueFunction.sequence(op.p4())))
            .distinct()
            .filter(range -> schema.hasTable(range.table()))
            .toList();
    return named.isEmpty() ? List.of(KeyRange.EVERYTHING) : named;
  }

  private static StatementRanges find(
      String sql, List<Instruction> code, Schema schema, boolean isFloored) throws SQLException {
    try {
      boolean ordered = SqlTokens.of(sql).stream().anyMatch(token -> token.isWord(sql, "ORDER"));
      RangeFinder finder = new RangeFinder(code, schema, ordered, List.of());
      StatementRanges ranges = finder.find();
      if (isFloored) {
        ranges.allowGreaterRowid();
      } else {
        ranges.withPrefixes = withPrefixes(sql, schema, ordered, finder);
      }
      return ranges;
    } catch (NotUnderstoodException e) {
      return wholeTables(code, schema);
    } catch (RuntimeException e) {
      // Do not fail the statement because of this analysis. It is always safe to assume that the
      // statement uses every row of its tables.
      LOG.warn("Cannot find the key ranges of a statement, which counts as using whole tables", e);
      return wholeTables(code, schema);
    }
  }

  /** Analyses a statement again with sample patterns. Returns null if they narrow no scan. */
  private static StatementRanges withPrefixes(
      String sql, Schema schema, boolean ordered, RangeFinder unbound) throws SQLException {
    try {
      List<PatternParameter> sampled = unbound.patterns();
      if (sampled.isEmpty()) {
        return null;
      }
      Map<Integer, String> samples = new HashMap<>();
      sampled.forEach(pattern -> samples.put(pattern.number() + 1, pattern.sample()));
      List<Instruction> code = new ArrayList<>();
      Instruction.explain(schema.connection(), sql, samples, code::add);
      StatementRanges ranges = new RangeFinder(code, schema, ordered, sampled).find();
      return ranges.patterns.isEmpty() ? null : ranges;
    } catch (NotUnderstoodException e) {
      return null;
    }
  }

  /**
   * Returns the narrowest analysis for these parameters, which depends on whether their LIKE and
   * GLOB patterns have prefixes. The result must not be used with other patterns.
   */
  public StatementRanges narrowedFor(List<Object[]> parameterRows) {
    return withPrefixes != null
            && orNone(parameterRows).stream().allMatch(withPrefixes::hasAllPrefixes)
        ? withPrefixes
        : this;
  }

  private boolean hasAllPrefixes(Object[] parameters) {
    return patterns.stream().noneMatch(pattern -> pattern.prefix(parameters).isEmpty());
  }

  /**
   * Corrects the analysis of a single-row {@link FlooredInsert}. The analysis assumes that the new
   * row's rowid equals the key parameter, but the statement may choose a greater one. This method
   * extends the written range to all greater rowids.
   */
  private void allowGreaterRowid() {
    for (RowWrite write : writes) {
      if (!write.newRowids().isEmpty()
          && write.rows().conditions.get(0) instanceof Scan.Equal key) {
        write.rows().conditions.set(0, new Scan.Between(0, key.terms(), false, List.of(), false));
      }
    }
  }

  private static boolean isOpaque(List<Instruction> code, Schema schema) throws SQLException {
    // Count how often the statement accesses sqlite_sequence other than for AUTOINCREMENT. An
    // INSERT with AUTOINCREMENT opens that table twice, to read and to write, so start at -2 for
    // each write.
    long counterUses =
        -2
            * code.stream()
                .filter(op ->
                    op.is("OpenWrite") && op.p3() == 0 && schema.tableOf(op.p2()).equals(COUNTERS))
                .count();
    Set<String> virtualTables = new HashSet<>();
    for (Instruction op : code) {
      if (op.opensTree()) {
        String table = schema.tableOf(op.p2());
        counterUses += table.equals(COUNTERS) ? 1 : 0;
        if (op.p3() != 0 || (table.startsWith("sqlite_") && !table.equals(COUNTERS))) {
          return true;
        }
      } else if (op.is("VOpen")) {
        virtualTables.add(op.p4());
      } else if (op.is("VUpdate")
          || (op.is("Clear") && schema.tableOf(op.p1()).startsWith("sqlite_"))
          || FUNCTIONS_OF_THE_SESSION.stream().anyMatch(op::calls)) {
        return true;
      }
    }
    // Remove json_each and similar functions from the virtual tables found, since they read no
    // stored data. EXPLAIN shows only a virtual table's memory address, so explain a query on each
    // function to learn which address to remove.
    for (int i = 0; i < TABLE_FUNCTIONS.size() && !virtualTables.isEmpty(); i++) {
      Instruction.explain(
              schema.connection(), "SELECT 1 FROM temp." + TABLE_FUNCTIONS.get(i) + "('1')")
          .forEach(op -> virtualTables.remove(op.p4()));
    }
    return counterUses != 0 || !virtualTables.isEmpty();
  }

  private static StatementRanges wholeTables(List<Instruction> code, Schema schema)
      throws SQLException {
    Map<String, Scan> scans = new HashMap<>();
    Map<String, RowWrite> writes = new HashMap<>();
    for (Instruction op : code) {
      String name =
          op.opensTree()
              ? schema.tableOf(op.p2())
              : op.is("Clear") ? schema.tableOf(op.p1()) : COUNTERS;
      if (!name.equals(COUNTERS)) {
        Scan all = new Scan(schema.table(name), Table.ALL);
        scans.put(name, all);
        if (op.is("OpenWrite") || op.is("Clear")) {
          boolean appends =
              all.table.hasRowid && code.stream().anyMatch(other -> other.is("NewRowid"));
          writes.put(
              name,
              new RowWrite(
                  Kind.INSERT,
                  all,
                  false,
                  appends ? List.of(new Term.NewRowid(Term.Literal.NULL)) : List.of()));
        }
      }
    }
    return new StatementRanges(
        List.copyOf(scans.values()),
        List.copyOf(writes.values()),
        Map.of(),
        Map.of(),
        scans.keySet());
  }

  /**
   * Whether key ranges cannot describe what the statement accesses, so that it is assumed to read
   * and change {@link KeyRange#EVERYTHING}. That is the case if it uses the schema, a PRAGMA, a
   * savepoint, a stored virtual table, or a session function such as {@code last_insert_rowid()}.
   */
  public boolean isOpaque() {
    return this == OPAQUE;
  }

  /**
   * Returns the key ranges that the statement reads, computed from the parameters alone, without
   * querying the database. Key columns whose values are unknown are left unconstrained.
   */
  public List<KeyRange> reads(List<Object[]> parameterRows) {
    if (isOpaque()) {
      return List.of(KeyRange.EVERYTHING);
    }
    List<KeyRange> reads = new ArrayList<>(scans.size());
    Binding.bind(scans, orNone(parameterRows), true).forEach(reads::addAll);
    return reads;
  }

  /**
   * Returns the key ranges that the statement will read, narrowed by querying the database first.
   * The queries find the keys of joins, correlated subqueries and cascades that involve few rows,
   * and the last row of an {@code ORDER BY … LIMIT}. The connection is used only if {@link
   * #needsLookups}.
   */
  public List<KeyRange> reads(List<Object[]> parameterRows, ScriptConnection on)
      throws SQLException {
    if (!needsLookups()) {
      return reads(parameterRows);
    }
    return readsByScan(orNone(parameterRows), on).stream()
        .flatMap(List::stream)
        .distinct()
        .toList();
  }

  /**
   * Whether extra queries, for example for a join's keys, could narrow the key ranges that the
   * statement is known to read.
   */
  public boolean needsLookups() {
    return !resolvable.isEmpty();
  }

  /**
   * Returns the key ranges that the statement reads, as one list for each of its table or index
   * scans. May run queries on the connection {@code on} to narrow the ranges.
   */
  List<List<KeyRange>> readsByScan(List<Object[]> parameterRows, ScriptConnection on)
      throws SQLException {
    boolean resolves =
        needsLookups()
            && parameterRows.size() <= Binding.ROWS_MAX
            && (parameterRows.size() == 1
                || scans.stream().noneMatch(scan -> scan.precedesOwnWrites));
    List<Lookups> lookups =
        resolves
            ? parameterRows.stream().map(row -> new Lookups(this, row, on)).toList()
            : List.of();
    List<List<KeyRange>> reads = Binding.bind(scans, parameterRows, true);
    for (int i = 0; resolves && i < scans.size(); i++) {
      if (resolvable.contains(scans.get(i))) {
        List<KeyRange> narrowed = new ArrayList<>(1);
        for (Lookups row : lookups) {
          narrowed.addAll(row.ranges(scans.get(i)));
        }
        reads.set(i, narrowed);
      }
    }
    return reads;
  }

  /**
   * Returns the ranges that the statement may change, predicted without running it; empty for a
   * query.
   */
  public List<KeyRange> coarseChanges(List<Object[]> parameterRows) {
    if (isOpaque()) {
      return List.of(KeyRange.EVERYTHING);
    }
    List<KeyRange> changes = new ArrayList<>(writes.size());
    List<Scan> written = writes.stream().map(RowWrite::rows).toList();
    Binding.bind(written, orNone(parameterRows), false).forEach(changes::addAll);
    return changes;
  }

  /** Returns all that the statement's rows may claim under {@linkplain ExclusionKey exclusions}. */
  public List<KeyRange> possibleClaims() {
    List<KeyRange> claims = new ArrayList<>(0);
    for (RowWrite write : writes) {
      write.table().exclusionKeys.forEach(key -> claims.add(KeyRange.wholeTable(key.index.name)));
    }
    return claims;
  }

  /** Like {@link #coarseChanges}, but without the rows that the statement adds. */
  public List<KeyRange> changesOfStoredRows(List<Object[]> parameterRows) {
    if (isOpaque()) {
      return List.of(KeyRange.EVERYTHING);
    }
    List<Scan> stored =
        writes.stream().filter(write -> write.kind() != Kind.INSERT).map(RowWrite::rows).toList();
    return Binding.bind(stored, orNone(parameterRows), false).stream()
        .flatMap(List::stream)
        .toList();
  }

  /**
   * Returns what {@code nextval()} changes if no numbers are reserved; not part of other ranges.
   */
  public List<KeyRange> sequences() {
    return sequences;
  }

  /** Whether a generated column may be computed from a rowid that SQLite chooses. */
  public boolean generatesFromRowids() {
    return writes.stream()
        .anyMatch(write -> write.table().hasGeneratedColumns && seesRowidsOf(write.table().name));
  }

  /** Whether the statement may read or change the table with this lower-case name. */
  public boolean touches(String table) {
    return isOpaque()
        || scans.stream().anyMatch(scan -> scan.table.name.equals(table))
        || writes.stream().anyMatch(write -> write.table().name.equals(table));
  }

  /** Whether the statement may return, store or test a rowid of the table. */
  public boolean seesRowidsOf(String table) {
    return isOpaque() || visibleRowids.contains(table);
  }

  /** Returns the tables that may get a new key, by an insert or by an update of the key. */
  public Set<String> tablesWithNewKeys() {
    return writes.stream()
        .filter(write -> write.kind() == Kind.INSERT)
        .map(write -> write.table().name)
        .collect(Collectors.toSet());
  }

  /** Returns the tables in which the statement may generate a rowid, for any parameter values. */
  public Set<String> appendedTables() {
    return appendedTables;
  }

  /** Returns the tables in which the statement may generate a rowid with these parameters. */
  public Set<String> appendedTables(List<Object[]> parameterRows) {
    Set<String> tables = new LinkedHashSet<>(0);
    for (RowWrite write : writes) {
      if (write.mayChooseRowid(orNone(parameterRows))) {
        tables.add(write.table().name);
      }
    }
    return tables;
  }

  /**
   * Looks up rows by key in the one table that this query reads. Returns a range for each row
   * found, covering all of the row's columns.
   *
   * @param columns the key columns as SQL; null for the rowid, or the primary key if there is no
   *     rowid
   * @param keys the key values; keys that match no row are skipped
   */
  public List<KeyRange> rows(List<String> columns, List<Object[]> keys, ScriptConnection on)
      throws SQLException {
    if (scans.isEmpty()) {
      return List.of(KeyRange.EVERYTHING);
    }
    Table table = scans.get(0).table;
    if (!table.canBeSelected()) {
      return List.of(KeyRange.wholeTable(table.name));
    }
    String query = columns == null ? table.pointQuery() : table.pointQuery(columns);
    List<KeyRange> rows = new ArrayList<>(keys.size());
    for (Object[] key : keys) {
      Interval[] point = Lookups.point(table, query, key, on);
      if (point != null) {
        rows.add(KeyRange.of(table, point, Table.ALL, false));
      }
    }
    return rows;
  }

  /**
   * Returns a rough measure of this object's memory use: the number of scans and writes, plus the
   * number of values in their conditions.
   */
  public int size() {
    return Stream.concat(scans.stream(), writes.stream().map(RowWrite::rows))
            .mapToInt(scan -> 1 + (int) scan.terms().count())
            .sum()
        + (withPrefixes == null ? 0 : withPrefixes.size())
        + (parts == null ? 0 : parts.values().stream().mapToInt(part -> 1 + part.size()).sum());
  }

  /**
   * Returns the scans that find the rows from which {@code cell} reads its value. Querying those
   * rows reveals the value, such as a join key, before the statement runs. Returns an empty list if
   * that is impossible, for example because the statement updates the column.
   */
  List<Scan> sourcesOf(Term.Cell cell) {
    List<Scan> found = sources.getOrDefault(cell.seek(), List.of());
    boolean stays =
        found.stream()
            .allMatch(scan -> (updatedColumns(scan.table) & Table.bit(cell.column())) == 0);
    return stays ? found : List.of();
  }

  long updatedColumns(Table table) {
    return updated.getOrDefault(table, 0L);
  }

  /**
   * Returns the parameter rows, or one empty row, because a statement without parameters runs once.
   */
  static List<Object[]> orNone(List<Object[]> parameterRows) {
    return parameterRows.isEmpty() ? NO_PARAMETERS : parameterRows;
  }
}
