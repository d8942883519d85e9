package dev.lockstep.server.query;

import dev.lockstep.server.apply.StateVersion;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.sql.facts.rows.MigratedTables;
import dev.lockstep.sql.facts.rows.TableUse;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.pipeline.statement.ModeEffects;
import dev.lockstep.sql.runtime.system.SystemRead;
import dev.lockstep.sql.runtime.system.SystemTable;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;

/**
 * Tracks which tables are written by log entries that are committed but not yet applied. A query
 * that reads none of those tables need not wait for the entries, since they cannot change its
 * result. Entries are examined lazily, in order, and once each. An entry whose tables cannot be
 * determined is a barrier that all reads must wait for. Thread-safe.
 */
final class UnappliedWrites {
  /**
   * The size of the largest log entry that is decoded to find out which tables it writes. Decoding
   * doubles an entry's memory use, so for a larger entry all reads simply wait until it is applied.
   */
  private static final int ENTRY_BYTES_MAX = 4 << 20;

  /** The system tables that show how a long write is getting on. They are not replicated. */
  private static final Set<SystemTable> ACTIVITY =
      Set.of(SystemTable.TRANSACTIONS, SystemTable.CONNECTIONS);

  private final StateVersion state;
  private final StatementAnalyzer analyzer;
  private final LongFunction<ByteBuffer> log;
  private final ReentrantLock examining = new ReentrantLock();

  /**
   * Maps each table to the log index of the first unapplied entry that writes to it. Entries after
   * {@link #examinedIndex} may not be included yet.
   */
  private final Map<String, Long> firstWrites = new ConcurrentHashMap<>();

  private volatile long examinedIndex;

  /**
   * Whether the scan of unapplied log entries is stuck at the entry after {@link #examinedIndex}.
   * It is unknown which tables that entry writes, so all reads must wait until it is applied.
   * Guarded by {@code examining}.
   */
  private boolean atBarrier;

  /**
   * Follows all entries from the first one with DDL, after which the applied schema no longer tells
   * what a statement writes. Null before that. Changed only under {@code examining}.
   */
  private volatile MigratedTables migrated;

  /**
   * Creates a tracker for the log entries that have not been applied yet.
   *
   * @param state the database's current version; tracking starts after its log index
   * @param log returns the committed command at a log index, like {@link
   *     dev.lockstep.server.log.ReplicatedLog#committedCommand}
   */
  UnappliedWrites(StateVersion state, StatementAnalyzer analyzer, LongFunction<ByteBuffer> log) {
    this.state = state;
    this.analyzer = analyzer;
    this.log = log;
    this.examinedIndex = state.index();
  }

  StateVersion state() {
    return state;
  }

  /**
   * Returns true if the unapplied log entries up to {@code readIndex} certainly do not write to any
   * table that the queries read. May block on disk I/O, but never waits for another thread that is
   * examining entries.
   *
   * @param wanted tells whether the caller still needs the answer; checked before each statement is
   *     analyzed
   */
  boolean leaveAlone(Plan queries, long readIndex, BooleanSupplier wanted) throws SQLException {
    Set<String> tables = tablesOf(queries);
    if (tables == null) {
      return false;
    }
    if (examinedIndex < readIndex && examining.tryLock()) {
      try {
        boolean advanced = true;
        while (advanced && examinedIndex < readIndex && !areWritten(tables, readIndex)) {
          advanced = examineNext(wanted);
        }
      } finally {
        examining.unlock();
      }
    }
    return examinedIndex >= readIndex
        && !areWritten(tables, readIndex)
        && (migrated == null
            || (!queries.hasProgram() && !areWritten(namesIn(queries), readIndex)));
  }

  /** Returns the words of the queries. DDL also affects views and tables that they never open. */
  private static Set<String> namesIn(Plan queries) {
    Set<String> names = new HashSet<>();
    for (Plan.Statement query : queries.statements()) {
      ModeEffects mode = query.analyzed().mode();
      // A translation may both add and drop names.
      names.addAll(MigratedTables.namesIn(query.call().sql()));
      if (mode.isRewritten()) {
        names.addAll(MigratedTables.namesIn(mode.originalSql()));
      }
    }
    return names;
  }

  private boolean areWritten(Set<String> tables, long lastIndex) {
    return tables.stream()
        .anyMatch(table -> firstWrites.getOrDefault(table, Long.MAX_VALUE) <= lastIndex);
  }

  /**
   * Returns the tables that the queries read, or null if the results may depend on anything else.
   */
  private Set<String> tablesOf(Plan queries) throws SQLException {
    if (queries.usesSession() || queries.schemaVersion() != state.schemaVersion()) {
      return null;
    }
    SystemRead system = queries.systemRead();
    if (system != null) {
      return system.content().isEmpty() && ACTIVITY.containsAll(system.tables()) ? Set.of() : null;
    }
    Set<String> tables = new HashSet<>();
    for (Plan.Statement query : queries.statements()) {
      Set<String> reads = query.analyzed().ofTheNode() ? null : useOf(query.call().sql()).reads();
      if (reads == null) {
        return null;
      }
      tables.addAll(reads);
    }
    return tables;
  }

  /**
   * Records the tables that the next log entry writes. Returns false if they cannot be determined,
   * either temporarily or permanently.
   */
  private boolean examineNext(BooleanSupplier wanted) throws SQLException {
    long index = examinedIndex + 1;
    ByteBuffer entry = atBarrier ? null : log.apply(index);
    if (entry == null) {
      return false;
    }
    // Assume for now that the entry's tables cannot be determined, so that all reads must wait for
    // it. The flag is cleared below if they can.
    atBarrier = true;
    List<StatementCommand> statements = statementsOf(entry);
    if (statements == null) {
      return false;
    }
    if (migrated == null && ScriptContext.containsDefinition(statements)) {
      migrated = analyzer.migratedTables(state.schemaVersion());
      if (migrated == null) {
        return false;
      }
    }
    for (StatementCommand statement : statements) {
      if (!wanted.getAsBoolean()) {
        atBarrier = false;
        return false;
      }
      if (statement.updatesCatalog()) {
        // Only queries of the schema read the catalog, and those always wait.
        continue;
      }
      String sql = statement.call().sql();
      if (migrated != null && statement.isProgram()) {
        return false;
      }
      if (!(migrated == null ? addWrites(useOf(sql).writes(), index) : migrated.add(sql))) {
        return false;
      }
    }
    if (migrated != null) {
      addWrites(migrated.changed(), index);
    }
    atBarrier = false;
    examinedIndex = index;
    return true;
  }

  /** Records the tables that an entry writes. Returns false for null, which means unknown. */
  private boolean addWrites(Set<String> tables, long index) {
    if (tables != null) {
      tables.forEach(table -> firstWrites.putIfAbsent(table, index));
    }
    return tables != null;
  }

  /**
   * Returns the SQL statements in a log entry. Returns null if the entry is too large to decode, or
   * is a type of command that could affect any query. All reads must then wait until the entry is
   * applied.
   */
  private static List<StatementCommand> statementsOf(ByteBuffer entry) {
    if (!entry.hasRemaining()) {
      return List.of();
    }
    if (entry.remaining() > ENTRY_BYTES_MAX) {
      return null;
    }
    byte[] bytes = new byte[entry.remaining()];
    entry.get(bytes);
    Command command = Command.decode(bytes);
    return switch (command.type()) {
      case EXECUTE -> ((ExecuteCommand) command).statements();
      case TRANSACTION ->
          ((TransactionCommand) command)
              .steps().stream().flatMap(step -> step.statements().stream()).toList();
      case OPEN_SESSION,
          RENEW_SESSION,
          CLOSE_SESSION,
          CHECKPOINT,
          FIX_CONTENT,
          BUILD_INDEX,
          NOTE_LOCK_HOLDERS ->
          List.of();
      case SET_MEMBERS,
          RECORD_HISTORY,
          UPLOAD_PART,
          RESTORE_UPLOAD,
          FOUND_DATABASE,
          RAISE_FORMAT,
          SET_CLOCK,
          TRIM_FEED,
          RESTART_FEEDS,
          VOIDED_WRITE ->
          null;
    };
  }

  private TableUse useOf(String sql) throws SQLException {
    return analyzer.tableUse(sql, state.schemaVersion());
  }
}
