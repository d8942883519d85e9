package dev.lockstep.server.query;

import dev.lockstep.server.apply.StateVersion;
import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.sql.analysis.StatementAnalyzer;
import dev.lockstep.sql.program.TableUse;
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
 * The tables that the committed entries after one stored state write. A query whose tables they
 * leave alone has the same result in that state as after them, so it need not wait until they are
 * applied. Entries are examined in order, once, and only as far as a read needs it. An entry whose
 * tables are not certain is a barrier that no read passes. Safe for use by several threads.
 */
final class UnappliedWrites {
  /** Larger entries are barriers: decoding one takes as much memory again. */
  private static final int ENTRY_BYTES_MAX = 4 << 20;

  private final StateVersion state;
  private final StatementAnalyzer analyzer;
  private final LongFunction<ByteBuffer> log;
  private final ReentrantLock examining = new ReentrantLock();

  /** For each table, the first entry that writes it. Complete up to {@link #examinedIndex}. */
  private final Map<String, Long> firstWrites = new ConcurrentHashMap<>();

  private volatile long examinedIndex;

  /** Whether the entry after {@link #examinedIndex} is a barrier. Guarded by the lock. */
  private boolean atBarrier;

  /** Whether the schema of the state no longer tells what writes reach. Guarded by the lock. */
  private boolean hasNewUniqueKey;

  /**
   * @param log as {@link dev.lockstep.server.log.ReplicatedLog#committedCommand}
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
   * Whether it is certain that no entry up to the read index changes what the queries return. May
   * block on the disk, but never waits for another read.
   *
   * @param wanted asked before each statement is analysed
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
    return examinedIndex >= readIndex && !areWritten(tables, readIndex);
  }

  private boolean areWritten(Set<String> tables, long lastIndex) {
    return tables.stream()
        .anyMatch(table -> firstWrites.getOrDefault(table, Long.MAX_VALUE) <= lastIndex);
  }

  /** Null if the results may depend on anything but the rows of some tables. */
  private Set<String> tablesOf(Plan queries) throws SQLException {
    if (queries.usesSession() || queries.schemaVersion() != state.schemaVersion()) {
      return null;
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

  /** Returns false if the next entry cannot be passed, now or ever. */
  private boolean examineNext(BooleanSupplier wanted) throws SQLException {
    long index = examinedIndex + 1;
    ByteBuffer entry = atBarrier ? null : log.apply(index);
    if (entry == null) {
      return false;
    }
    // Treat the entry as a barrier until it has been examined successfully.
    atBarrier = true;
    List<StatementCommand> statements = statementsOf(entry);
    if (statements == null) {
      return false;
    }
    for (StatementCommand statement : statements) {
      if (!wanted.getAsBoolean()) {
        atBarrier = false;
        return false;
      }
      TableUse use = useOf(statement.call().sql());
      if (use.writes() == null || (hasNewUniqueKey && !use.writes().isEmpty())) {
        return false;
      }
      use.writes().forEach(table -> firstWrites.putIfAbsent(table, index));
      hasNewUniqueKey |= use.addsUniqueKey();
    }
    atBarrier = false;
    examinedIndex = index;
    return true;
  }

  /** Null for an entry that is a barrier whatever its statements are. */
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
      case OPEN_SESSION, RENEW_SESSION, CLOSE_SESSION, CHECKPOINT, FIX_CONTENT -> List.of();
      case SET_MEMBERS, RAISE_FORMAT, SET_CLOCK -> null;
    };
  }

  private TableUse useOf(String sql) throws SQLException {
    return analyzer.tableUse(sql, state.schemaVersion());
  }
}
