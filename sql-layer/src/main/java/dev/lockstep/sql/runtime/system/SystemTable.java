package dev.lockstep.sql.runtime.system;

import dev.lockstep.sql.syntax.text.SqlNames;

/** A table of the schema {@code lockstep}; {@code docs/reference/SQL.md} says what is in it. */
public enum SystemTable {
  NODES(
      "node_id TEXT, host TEXT, port INTEGER, answers BOOLEAN, reachable BOOLEAN, role TEXT,"
          + " term BIGINT, leader TEXT, applied_index BIGINT, fault TEXT, connections BIGINT,"
          + " uptime_seconds BIGINT, lockstep_version TEXT, sqlite_version TEXT",
      14),
  DATABASES(
      "name TEXT, leader TEXT, term BIGINT, applied_index BIGINT, applied_term BIGINT,"
          + " size_bytes BIGINT, schema_version BIGINT",
      7),
  ALL_DATABASES(
      "name TEXT, id TEXT, is_first BOOLEAN, state TEXT, nodes TEXT, wanted_nodes TEXT,"
          + " leader TEXT, size_bytes BIGINT, move TEXT, move_percent INTEGER",
      10),
  SESSIONS(
      "session_id TEXT, opened_index BIGINT, last_used TIMESTAMP, last_sequence BIGINT,"
          + " last_index BIGINT, last_insert_rowid BIGINT, changes BIGINT, total_changes BIGINT,"
          + " kept_bytes BIGINT",
      9),
  LOCKS("name TEXT, session_id TEXT, count INTEGER", 3),
  TRANSACTIONS(
      "session_id TEXT, mode TEXT, state TEXT, began TIMESTAMP, age_millis BIGINT,"
          + " idle_millis BIGINT, steps INTEGER, writes BOOLEAN, transaction_id BIGINT,"
          + " waits_for BIGINT, waits_on TEXT, wait_type TEXT, connection_id TEXT,"
          + " runs INTEGER, work_millis BIGINT, commit_percent INTEGER, isolation TEXT",
      17),
  CONNECTIONS(
      "connection_id TEXT, node_id TEXT, application TEXT, username TEXT, client TEXT,"
          + " connected TIMESTAMP, session_id TEXT, state TEXT, text TEXT, state_millis BIGINT",
      10),
  STATEMENTS(
      "text TEXT, calls BIGINT, errors BIGINT, rows BIGINT, total_millis DOUBLE,"
          + " max_millis DOUBLE, last_used TIMESTAMP, conflicts BIGINT, lock_waits BIGINT,"
          + " lock_wait_millis DOUBLE",
      10),
  USERS("name TEXT, superuser BOOLEAN, has_password BOOLEAN, roles TEXT", 4),
  GRANTS("grantee TEXT, object TEXT, privileges TEXT", 3),
  SLOW_STATEMENTS(
      "ended TIMESTAMP, connection_id TEXT, application TEXT, text TEXT, millis BIGINT,"
          + " waiting_millis BIGINT, consensus_millis BIGINT, work_millis BIGINT, rows BIGINT,"
          + " sqlstate TEXT, plan TEXT",
      11),
  FEEDS(
      "name TEXT, tables TEXT, all_tables BOOLEAN, keep_seconds BIGINT, start_position BIGINT,"
          + " end_position BIGINT, changes BIGINT, size_bytes BIGINT, oldest_change TIMESTAMP,"
          + " definition TEXT",
      10),
  INDEX_BUILDS("name TEXT, percent INTEGER, backlog BIGINT", 3);

  /** The name of the schema that holds the system tables. */
  public static final String SCHEMA = "lockstep";

  private final String columns;
  private final int columnCount;

  SystemTable(String columns, int columnCount) {
    this.columns = columns;
    this.columnCount = columnCount;
  }

  /** Returns the table's unqualified SQL name in lower case. */
  public String sqlName() {
    return SqlNames.lower(name());
  }

  /** Whether every user may read this table. The non-public tables reveal other users' activity. */
  public boolean isPublic() {
    return this == NODES
        || this == DATABASES
        || this == ALL_DATABASES
        || this == USERS
        || this == GRANTS
        || this == FEEDS;
  }

  public int columnCount() {
    return columnCount;
  }

  String definition() {
    return "CREATE TABLE " + SCHEMA + "." + sqlName() + "(" + columns + ")";
  }

  String insertion() {
    return "INSERT INTO "
        + SCHEMA
        + "."
        + sqlName()
        + " VALUES (?"
        + ", ?".repeat(columnCount - 1)
        + ")";
  }
}
