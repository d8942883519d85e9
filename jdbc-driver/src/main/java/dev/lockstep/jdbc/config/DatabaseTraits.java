package dev.lockstep.jdbc.config;

import dev.lockstep.protocol.Isolation;
import dev.lockstep.protocol.ServerMessage.Welcome;

/**
 * The facts about a database that decide what a connection's properties mean, and their defaults.
 *
 * @param isStandardMode whether the database is of PostgreSQL's kind, and not of SQLite's
 * @param defaultIsolation the level with which its sessions begin
 */
public record DatabaseTraits(boolean isStandardMode, Isolation defaultIsolation) {
  public static final DatabaseTraits POSTGRESQL =
      new DatabaseTraits(true, Isolation.READ_COMMITTED);
  public static final DatabaseTraits SQLITE = new DatabaseTraits(false, Isolation.SERIALIZABLE);

  /** Reads a node's answer. A node of 0.5.0 names no level, and its default is SERIALIZABLE. */
  public static DatabaseTraits of(Welcome welcome) {
    if (!welcome.standardMode()) {
      return SQLITE;
    }
    String level = welcome.settings().get(Welcome.DEFAULT_ISOLATION);
    return Isolation.READ_COMMITTED.sqlName().equals(level)
        ? POSTGRESQL
        : new DatabaseTraits(true, Isolation.SERIALIZABLE);
  }
}
