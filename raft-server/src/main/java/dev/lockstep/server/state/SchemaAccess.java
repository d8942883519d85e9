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
   * Returns a table with a foreign key to a virtual table's shadow table, or null. Such a key would
   * break the virtual table's writes.
   */
  String referringToShadowTable() throws SQLException;

  /** Announces that the next statement may change the schema. */
  void defining();

  /** Whether the schema may have changed since the last commit. */
  boolean isBeingDefined();
}
