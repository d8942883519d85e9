package dev.lockstep.sql.runtime.stored;

import java.sql.Connection;
import java.sql.SQLException;

/** The names of the tables that Lockstep keeps for itself, and that clients cannot name. */
public final class InternalTables {
  public static final String PREFIX = "sqlite_lockstep_";

  /** The prefix of the tables that hold the changes of feeds. */
  public static final String FEED_PREFIX = PREFIX + "feed_";

  /** The prefix of the tables that hold the rowids of rows that changed during an index's build. */
  public static final String QUEUE_PREFIX = PREFIX + "queue_";

  /** The prefix of the tables that hold the entries of inverted indexes. */
  public static final String POSTINGS_PREFIX = PREFIX + "postings_";

  /** Begins the names of the views that store enums and domains. */
  public static final String TYPE_VIEW_PREFIX = "lockstep_type_";

  /** Begins the names of the views that store triggers with functions. */
  public static final String TRIGGER_VIEW_PREFIX = "lockstep_trigger_";

  /** Begins the names of the SQLite triggers that are derived from BEFORE triggers. */
  public static final String DERIVED_PREFIX = "lockstep_before_";

  /** Begins the names of those that are derived from exclusion constraints. */
  public static final String EXCLUSION_PREFIX = "lockstep_exclude_";

  /** A connection that may create internal tables, although SQLite reserves their names. */
  public interface Writer {
    Connection connection();

    void createInternalTable(String definition) throws SQLException;

    void execute(String sql) throws SQLException;
  }

  private InternalTables() {}

  /** Whether TEMP triggers on the write connection fill the table as part of a client's write. */
  public static boolean isFilledByTriggers(String table) {
    return table.startsWith(FEED_PREFIX)
        || table.startsWith(QUEUE_PREFIX)
        || table.startsWith(POSTINGS_PREFIX);
  }
}
