package dev.lockstep.server.state;

import dev.lockstep.sql.runtime.connection.Connections;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.IntSupplier;

/**
 * Sizes the writer's page cache by the number of databases on the node. Confined to the thread that
 * owns the writer.
 */
public final class PageCache {
  /** Up to this many databases keep the cache with which a writer opens. */
  private static final int FULL_CACHES = 4;

  private volatile IntSupplier databases = () -> 1;
  private SqliteWriter sized;
  private int kibibytes;

  /** Any thread may call this. */
  public void shareAmong(IntSupplier count) {
    databases = count;
  }

  /** Resizes the cache if the number of databases has changed. Call between transactions. */
  public void adjust(SqliteWriter writer) throws SQLException {
    if (writer != sized) {
      sized = writer;
      kibibytes = Connections.WRITER_CACHE_KIB;
    }
    int wanted =
        Connections.WRITER_CACHE_KIB * FULL_CACHES / Math.max(FULL_CACHES, databases.getAsInt());
    if (wanted != kibibytes) {
      try (Statement statement = writer.connection().createStatement()) {
        statement.execute("PRAGMA cache_size = -" + wanted);
      }
      kibibytes = wanted;
    }
  }
}
