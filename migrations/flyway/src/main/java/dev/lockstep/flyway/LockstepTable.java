package dev.lockstep.flyway;

import java.sql.SQLException;
import org.flywaydb.core.internal.database.base.Table;
import org.flywaydb.core.internal.jdbc.JdbcTemplate;

/** A table as Flyway sees it, mainly the schema history table. */
final class LockstepTable extends Table<LockstepFlywayDatabase, LockstepSchema> {
  LockstepTable(
      JdbcTemplate jdbcTemplate,
      LockstepFlywayDatabase database,
      LockstepSchema schema,
      String name) {
    super(jdbcTemplate, database, schema, name);
  }

  @Override
  protected boolean doExists() throws SQLException {
    return schema.exists()
        && jdbcTemplate.queryForInt(
                "SELECT count(*) FROM pragma_table_list WHERE schema = ? AND name = ? COLLATE"
                    + " NOCASE",
                LockstepSchema.MAIN,
                schema.prefix() + name)
            > 0;
  }

  @Override
  protected void doDrop() throws SQLException {
    jdbcTemplate.execute("DROP TABLE " + database.quote(schema.getName(), name));
  }

  /**
   * Does nothing: the named lock from {@link LockstepFlywayConnection#lock} and Flyway's
   * transaction already exclude other migrators.
   */
  @Override
  protected void doLock() {}
}
