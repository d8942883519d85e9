package dev.lockstep.sql.connection;

import dev.lockstep.sql.error.SqlErrors;
import dev.lockstep.sql.program.Program;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Knows the statements that set {@code last_insert_rowid()} exactly when they change a row. For
 * these the connection need not be given the session's value first, which takes two more
 * statements. An upsert is not one of them, nor an INSERT into a view or a table without rowids.
 *
 * <p>Read from EXPLAIN, see {@link Program}. For the thread that uses the writer.
 */
public final class InsertedRowids {
  private static final int KNOWN_TEXTS_MAX = 512;

  /** OPFLAG_NCHANGE: the row counts for {@code changes()}. */
  private static final int COUNTS = 0x01;

  /** OPFLAG_LASTROWID of Insert. */
  private static final int SETS_ROWID = 0x20;

  /** OPFLAG_APPEND of Insert: the rowid comes from NewRowid. */
  private static final int PICKED = 0x08;

  /** OPFLAG_PREFORMAT of Insert: a row as it is in another table, maybe with its rowid. */
  private static final int COPIES = 0x80;

  private enum Known {
    /** To compile a text a second time costs more than it saves in one run. */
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

  /** For the statements of this writer. */
  public InsertedRowids(SqliteWriter writer) {
    this.writer = writer;
  }

  /** To be called when the schema may be another than before. */
  public void schemaMayHaveChanged() {
    known.clear();
  }

  /** Whether it is such a statement; false if that is not known yet. */
  public boolean followsChanges(String sql) throws SQLException {
    Known now = known.putIfAbsent(sql, Known.SEEN_ONCE);
    if (now == Known.SEEN_ONCE) {
      now = explain(sql);
      known.put(sql, now);
    }
    return now == Known.FOLLOWS_CHANGES || now == Known.APPENDS;
  }

  /** Whether it is known to be such a statement, and to leave all its rowids to SQLite. */
  public boolean appends(String sql) {
    return known.get(sql) == Known.APPENDS;
  }

  private Known explain(String sql) throws SQLException {
    try (PreparedStatement statement = writer.connection().prepareStatement(Program.EXPLAIN + sql);
        ResultSet rows = statement.executeQuery()) {
      Known found = Known.OTHER;
      // The programs of triggers follow, each from address 0. SQLite puts the rowid back after
      // them.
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
