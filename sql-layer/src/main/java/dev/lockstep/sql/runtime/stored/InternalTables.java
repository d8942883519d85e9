package dev.lockstep.sql.runtime.stored;

import java.sql.Connection;
import java.sql.SQLException;

/** The names of the tables that Lockstep keeps for itself, and that clients cannot name. */
public final class InternalTables {
  public static final String PREFIX = "sqlite_lockstep_";

  /** The prefix of the tables that hold the changes of feeds. */
  public static final String FEED_PREFIX = PREFIX + "feed_";

  /** A connection that may create internal tables, although SQLite reserves their names. */
  public interface Writer {
    Connection connection();

    void createInternalTable(String definition) throws SQLException;

    void execute(String sql) throws SQLException;
  }

  private InternalTables() {}
}
