package dev.lockstep.hibernate;

import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.temptable.StandardTemporaryTableExporter;
import org.hibernate.dialect.temptable.TemporaryTable;

/**
 * Creates the tables in which all sessions keep the ids for HQL writes to several tables. The key
 * begins with the session, so that a session locks only its own rows. Such a composite key cannot
 * have an identity column.
 */
final class HelperTables extends StandardTemporaryTableExporter {
  HelperTables(Dialect dialect) {
    super(dialect);
  }

  @Override
  public String getSqlCreateCommand(TemporaryTable table) {
    return super.getSqlCreateCommand(table)
        .replace(LockstepIdentity.CLAUSE, "")
        .replaceFirst("primary key \\((.+), (hib_sess_id)\\)", "primary key ($2, $1)");
  }
}
