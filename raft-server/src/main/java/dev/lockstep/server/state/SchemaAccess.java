package dev.lockstep.server.state;

import java.sql.SQLException;

/** Lets statement execution inspect the schema and announce changes to it. */
public interface SchemaAccess {
  /**
   * Returns whether a trigger, view or column default may call a session-dependent function such as
   * {@code last_insert_rowid()}.
   */
  boolean schemaUsesSession() throws SQLException;

  /**
   * Returns the name of a table whose foreign key refers to a shadow table, or null if there is
   * none. Shadow tables store the data of virtual tables such as FTS5. Such a foreign key would
   * break the virtual table's writes.
   */
  String referringToShadowTable() throws SQLException;

  /**
   * Records that the schema may be about to change. Call before executing a statement that may
   * change it.
   */
  void defining();

  /** Whether the schema may have changed since the last commit. */
  boolean isBeingDefined();

  /** Whether the cluster has agreed on at least this log format. */
  boolean hasAgreedOn(int format) throws SQLException;
}
