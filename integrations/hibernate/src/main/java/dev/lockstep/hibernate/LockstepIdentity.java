package dev.lockstep.hibernate;

import org.hibernate.community.dialect.identity.SQLiteIdentityColumnSupport;

/**
 * Writes an identity column's type in upper case. Hibernate 7 omits the type if the DDL so far
 * already contains {@code integer}, for example from an earlier {@code int} column. The id column
 * would then have no type and get no generated values.
 */
final class LockstepIdentity extends SQLiteIdentityColumnSupport {
  static final LockstepIdentity INSTANCE = new LockstepIdentity();

  private LockstepIdentity() {}

  @Override
  public String getIdentityColumnString(int type) {
    return "INTEGER";
  }
}
