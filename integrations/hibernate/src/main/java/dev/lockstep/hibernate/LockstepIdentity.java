package dev.lockstep.hibernate;

import org.hibernate.community.dialect.identity.SQLiteIdentityColumnSupport;

/**
 * Declares identity columns as upper-case {@code INTEGER}, to work around a problem in Hibernate 7.
 * Hibernate omits the column's type if the same string occurs earlier in the CREATE TABLE, as
 * {@code integer} does for any {@code int} column. SQLite would generate no ids for the untyped
 * column.
 */
final class LockstepIdentity extends SQLiteIdentityColumnSupport {
  static final LockstepIdentity INSTANCE = new LockstepIdentity();

  private LockstepIdentity() {}

  @Override
  public String getIdentityColumnString(int type) {
    return "INTEGER";
  }
}
