package dev.lockstep.flyway;

import java.sql.SQLException;
import java.util.List;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.internal.database.base.Schema;
import org.flywaydb.core.internal.jdbc.JdbcTemplate;

/** The schema {@code main}: it cannot be created or dropped, only filled and emptied. */
final class LockstepSchema extends Schema<LockstepFlywayDatabase, LockstepTable> {
  /**
   * Excludes the internal tables of SQLite and Lockstep, which share the {@code sqlite_} prefix.
   */
  private static final String OF_THE_USER = "name NOT LIKE 'sqlite\\_%' ESCAPE '\\'";

  /**
   * Lists user tables, except shadow tables, which are created and dropped with their virtual
   * tables.
   */
  private static final String TABLES =
      "SELECT name FROM pragma_table_list WHERE schema = ? AND type IN ('table', 'virtual') AND "
          + OF_THE_USER
          + " ORDER BY type DESC, name";

  private static final String VIEWS =
      "SELECT name FROM pragma_table_list WHERE schema = ? AND type = 'view' AND "
          + OF_THE_USER
          + " ORDER BY name";

  LockstepSchema(JdbcTemplate jdbcTemplate, LockstepFlywayDatabase database, String name) {
    super(jdbcTemplate, database, name);
  }

  @Override
  protected boolean doExists() {
    return name.equals("main");
  }

  @Override
  protected boolean doEmpty() throws SQLException {
    return names(TABLES).isEmpty() && names(VIEWS).isEmpty();
  }

  @Override
  protected void doCreate() {
    throw new FlywayException("Lockstep has the schema main only; cannot create " + name);
  }

  @Override
  protected void doDrop() throws SQLException {
    doClean();
  }

  /**
   * Drops all views and tables inside Flyway's transaction, which also removes their indexes,
   * triggers and sqlite_sequence rows. Foreign keys stay on, but their checks are deferred to the
   * commit, when all tables are gone. Tables can therefore be dropped in any order, even with
   * cyclic references.
   */
  @Override
  protected void doClean() throws SQLException {
    jdbcTemplate.execute("PRAGMA defer_foreign_keys = ON");
    for (String view : names(VIEWS)) {
      jdbcTemplate.execute("DROP VIEW " + database.quote(name, view));
    }
    for (LockstepTable table : doAllTables()) {
      table.drop();
    }
  }

  @Override
  protected LockstepTable[] doAllTables() throws SQLException {
    return names(TABLES).stream().map(this::getTable).toArray(LockstepTable[]::new);
  }

  @Override
  public LockstepTable getTable(String tableName) {
    return new LockstepTable(jdbcTemplate, database, this, tableName);
  }

  private List<String> names(String sql) throws SQLException {
    return jdbcTemplate.queryForStringList(sql, name);
  }
}
