package dev.lockstep.server.waiting;

import dev.lockstep.server.command.Command;
import dev.lockstep.server.command.ExecuteCommand;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand;
import dev.lockstep.server.command.TrimFeed;
import dev.lockstep.sql.facts.rows.TableUse;
import dev.lockstep.sql.pipeline.StatementAnalyzer;
import dev.lockstep.sql.runtime.feed.Feed;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines which tables a log command writes. Uses only cached analysis results, so that the
 * thread that applies the log never compiles SQL for this purpose. A statement is assumed to write
 * all tables until {@link #analyzeUnknown} has analyzed it. Thread-safe.
 */
final class WrittenTables {
  private static final Logger LOG = LoggerFactory.getLogger(WrittenTables.class);

  /**
   * The maximum number of SQL strings queued for analysis. It bounds the work for applications that
   * use literals instead of parameters, whose SQL strings are all different.
   */
  private static final int UNKNOWN_MAX = 32;

  private final StatementAnalyzer analyzer;
  private final Set<String> unknown = ConcurrentHashMap.newKeySet();

  WrittenTables(StatementAnalyzer analyzer) {
    this.analyzer = analyzer;
  }

  /**
   * Returns the tables that the commands write, or null if any table or privilege may have changed.
   */
  Set<String> of(List<Command> commands) {
    Set<String> tables = new HashSet<>();
    boolean complete = true;
    for (Command command : commands) {
      if (command instanceof ExecuteCommand execute) {
        complete &= addWrites(execute.statements(), tables);
      } else if (command instanceof TransactionCommand transaction) {
        for (var step : transaction.steps()) {
          complete &= addWrites(step.statements(), tables);
        }
      } else if (command instanceof TrimFeed trim) {
        tables.add(Feed.storageOf(trim.feed()));
      } else {
        complete &= changesNoTable(command);
      }
    }
    return complete ? tables : null;
  }

  private static boolean changesNoTable(Command command) {
    return switch (command.type()) {
      case OPEN_SESSION, RENEW_SESSION, CLOSE_SESSION, CHECKPOINT, FIX_CONTENT -> true;
      default -> false;
    };
  }

  /** Adds the tables that the statements write. Returns false if there may be others. */
  private boolean addWrites(List<StatementCommand> statements, Set<String> tables) {
    boolean complete = true;
    for (StatementCommand statement : statements) {
      Set<String> writes =
          switch (statement.kind()) {
            case QUERY, SAVEPOINT -> Set.of();
            case CHANGE -> writesOf(statement.call().sql());
            case DEFINITION, VACUUM -> null;
          };
      if (writes == null) {
        complete = false;
      } else {
        tables.addAll(writes);
      }
    }
    return complete;
  }

  private Set<String> writesOf(String sql) {
    if (sql.length() > TableUse.CHARACTERS_MAX) {
      return null;
    }
    TableUse use = analyzer.tableUseIfKnown(sql);
    if (use == null && unknown.size() < UNKNOWN_MAX) {
      unknown.add(sql);
    }
    return use == null ? null : use.writes();
  }

  boolean hasUnknown() {
    return !unknown.isEmpty();
  }

  /**
   * Analyzes the queued SQL strings, so that the analyzer's cache knows which tables they write.
   * Blocks until done.
   */
  void analyzeUnknown() {
    for (String sql : List.copyOf(unknown)) {
      try {
        if (unknown.remove(sql)) {
          analyzer.tableUse(sql, analyzer.schemaVersion());
        }
      } catch (SQLException e) {
        LOG.debug("a statement keeps waking all waiting queries", e);
      }
    }
  }
}
