package dev.lockstep.sql.runtime.connection;

import dev.lockstep.sql.facts.bytecode.Instruction;
import dev.lockstep.sql.facts.bytecode.Program;
import dev.lockstep.sql.runtime.failure.SqlErrors;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Identifies statements that set {@code last_insert_rowid()} if and only if they change a row, such
 * as a plain INSERT. Before running such a statement, the writer need not restore the client
 * session's {@code last_insert_rowid()}, which saves two dummy writes. Upserts and inserts into
 * views or WITHOUT ROWID tables do not qualify.
 *
 * <p>Based on EXPLAIN; see {@link Program}. Confined to the writer's thread.
 */
public final class InsertedRowids {
  private static final int KNOWN_TEXTS_MAX = 512;

  /**
   * SQLite's OPFLAG_NCHANGE: the row that the instruction writes is counted by {@code changes()}.
   */
  private static final int COUNTS = 0x01;

  /** SQLite's OPFLAG_LASTROWID: the Insert opcode sets {@code last_insert_rowid()}. */
  private static final int SETS_ROWID = 0x20;

  /** SQLite's OPFLAG_APPEND: the Insert opcode uses a rowid that SQLite generated with NewRowid. */
  private static final int PICKED = 0x08;

  /** OPFLAG_PREFORMAT of Insert: the row is copied from another table, possibly with its rowid. */
  private static final int COPIES = 0x80;

  private enum Known {
    /**
     * The statement has been seen once, and its bytecode has not been analysed yet. The analysis
     * pays off only for statements that run repeatedly.
     */
    SEEN_ONCE,
    FOLLOWS_CHANGES,
    APPENDS,
    OTHER
  }

  private final SqliteWriter writer;

  private final Map<String, Known> known =
      new LinkedHashMap<>(64, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Known> eldest) {
          return size() > KNOWN_TEXTS_MAX;
        }
      };

  public InsertedRowids(SqliteWriter writer) {
    this.writer = writer;
  }

  /** Clears the cache. Must be called whenever the schema may have changed. */
  public void schemaMayHaveChanged() {
    known.clear();
  }

  /**
   * Whether the statement is known to set {@code last_insert_rowid()} exactly when it changes a
   * row.
   */
  public boolean followsChanges(String sql) throws SQLException {
    Known now = known.putIfAbsent(sql, Known.SEEN_ONCE);
    if (now == Known.SEEN_ONCE) {
      now = explain(sql);
      known.put(sql, now);
    }
    return now == Known.FOLLOWS_CHANGES || now == Known.APPENDS;
  }

  /**
   * Whether the statement is known to be a plain INSERT for which SQLite generates every rowid. If
   * so, {@link #followsChanges} is true as well.
   */
  public boolean appends(String sql) {
    return known.get(sql) == Known.APPENDS;
  }

  private Known explain(String sql) throws SQLException {
    try (PreparedStatement statement =
            writer.connection().prepareStatement(Instruction.explaining(sql));
        ResultSet rows = statement.executeQuery()) {
      Known found = Known.OTHER;
      // Stop at the bytecode of triggers, whose addresses restart at 0. Triggers do not matter,
      // because SQLite restores last_insert_rowid() after each trigger.
      for (int address = 0; rows.next() && rows.getInt(1) == address; address++) {
        String opcode = rows.getString(2);
        int flags = rows.getInt(7);
        if (opcode.equals("Insert") && (flags & (COUNTS | SETS_ROWID)) == (COUNTS | SETS_ROWID)) {
          boolean picked = found != Known.FOLLOWS_CHANGES && (flags & (PICKED | COPIES)) == PICKED;
          found = picked ? Known.APPENDS : Known.FOLLOWS_CHANGES;
        } else if (countsOrSets(opcode, rows.getInt(4), flags)) {
          return Known.OTHER;
        }
      }
      return found;
    } catch (SQLException failure) {
      if (SqlErrors.classify(failure).isStatementError()) {
        return Known.OTHER;
      }
      throw failure;
    }
  }

  private static boolean countsOrSets(String opcode, int p2, int flags) {
    return switch (opcode) {
      case "Insert" -> (flags & (COUNTS | SETS_ROWID)) != 0;
      case "IdxInsert" -> (flags & COUNTS) != 0;
      case "Delete" -> (p2 & COUNTS) != 0;
      case "Clear", "VUpdate" -> true;
      default -> false;
    };
  }
}
