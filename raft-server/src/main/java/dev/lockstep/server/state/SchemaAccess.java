package dev.lockstep.server.state;

import java.sql.SQLException;

/** What must be known about the schema, and told about changes of it. */
public interface SchemaAccess {
  /** Whether a trigger, a view or a default may call a function of the session. */
  boolean schemaUsesSession() throws SQLException;

  /**
   * A table that refers to one of those behind a virtual table, which their module could not change
   * then; null if there is none.
   */
  String referringToShadowTable() throws SQLException;

  /** A statement may change it now. */
  void defining();

  /** Whether one may have done so since the last commit. */
  boolean isBeingDefined();
}
