package dev.lockstep.sql.runtime.stored;

/** The table of users and rights, and the spellings by which replicas recognise changes to it. */
public final class AccessTable {
  /**
   * The internal table that stores users, their privileges and their roles; see {@code
   * docs/operations/SECURITY.md}.
   */
  public static final String TABLE = "sqlite_lockstep_access";

  public static final String CREATE_TABLE =
      "CREATE TABLE IF NOT EXISTS "
          + TABLE
          + "(grantee TEXT NOT NULL, kind TEXT NOT NULL, object TEXT NOT NULL,"
          + " rights INTEGER NOT NULL DEFAULT 0, verifier TEXT,"
          + " PRIMARY KEY (grantee, kind, object)) WITHOUT ROWID";

  /** The role that everybody has. */
  public static final String EVERYBODY = "public";

  /** The kind of the row that keeps a user from logging in, as long as its verifier is not NULL. */
  public static final String NO_LOGIN = "nologin";

  public static final String INSERT_INTO = "INSERT INTO " + TABLE;

  public static final String UPDATE = "UPDATE " + TABLE;

  public static final String DELETE_FROM = "DELETE FROM " + TABLE;

  /** The prefix of the DELETE to which a plain DROP USER (one without IF EXISTS) is translated. */
  public static final String DROP = DELETE_FROM + " WHERE grantee = ";

  private AccessTable() {}

  /**
   * Whether the SQL is an INSERT, UPDATE or DELETE that was generated to change the internal table
   * of users and privileges. False for all DDL.
   */
  public static boolean isChange(String sql) {
    return sql.startsWith(INSERT_INTO) || sql.startsWith(UPDATE) || sql.startsWith(DELETE_FROM);
  }

  /**
   * Whether the SQL is the DELETE generated for a DROP USER that has no IF EXISTS. It is an error
   * if such a DELETE finds no row.
   */
  public static boolean mustRemove(String sql) {
    return sql.startsWith(DROP);
  }
}
