package dev.lockstep.server.execute;

import dev.lockstep.sql.runtime.connection.SqliteWriter;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Determines whether an SQL statement may write to a virtual table, and caches the answers until
 * the schema changes.
 */
public final class VirtualTableWrites {
  private static final int KNOWN_TEXTS_MAX = 1_024;

  private final SqliteWriter writer;

  private final Map<String, Boolean> known =
      new LinkedHashMap<>(64, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Boolean> eldest) {
          return size() > KNOWN_TEXTS_MAX;
        }
      };

  public VirtualTableWrites(SqliteWriter writer) {
    this.writer = writer;
  }

  public void schemaChanged() {
    known.clear();
  }

  /** Whether a statement or its triggers may write a virtual table. Does not run the statement. */
  public boolean mayBe(String sql) throws SQLException {
    if (!writer.enforcesForeignKeys()) {
      // Assume that the statement writes a virtual table. With foreign keys off, its bytecode omits
      // cascades and the triggers that they fire, so inspecting the bytecode could miss a write.
      return true;
    }
    Boolean writes = known.get(sql);
    if (writes == null) {
      writes = writer.mayWriteVirtualTable(sql);
      known.put(sql, writes);
    }
    return writes;
  }
}
