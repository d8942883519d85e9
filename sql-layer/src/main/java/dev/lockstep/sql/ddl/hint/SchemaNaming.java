package dev.lockstep.sql.ddl.hint;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CollationView;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.legacy.schema.SchemaNameView;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Utility;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/**
 * Translates CREATE SCHEMA and DROP SCHEMA for a client without real schemas. They give public a
 * {@linkplain SchemaNameView second name} and take it away. Both need an empty database: nothing
 * tells which name an object was created under, so a tool that empties "its" schema would remove
 * those of others too.
 */
record SchemaNaming(Catalog catalog) {
  /** The tables that migration tools create before the first migration runs. */
  private static final Set<String> HISTORY =
      Set.of("flyway_schema_history", "databasechangelog", "databasechangeloglock");

  private static final Set<String> RESERVED = Set.of("information_schema", "lockstep", "temp");

  Hints create(Utility.CreateSchema create) throws StatementException, SQLException {
    String name = create.name();
    if (catalog.isThisSchema(name)) {
      // A connection with currentSchema names the schema before the first migration can.
      if (!create.ifNotExists() && isSecondName(name) && firstObject() != null) {
        throw Refusal.of(SqlState.DUPLICATE_SCHEMA, "the schema " + name + " exists already");
      }
      return Hints.skip("the schema " + name + " exists already");
    } else if (RESERVED.contains(SqlNames.lower(name)) || SqlNames.lower(name).startsWith("pg_")) {
      throw Refusal.unsupported("the name " + name + " is reserved; give the schema another");
    } else if (!catalog.schemaName().equals(Schema.PUBLIC)) {
      throw further(name, "the schema of this database is " + catalog.schemaName());
    }
    String object = firstObject();
    if (object != null) {
      throw further(name, "this database already has " + object + " in public");
    }
    return new Hints(
        SchemaNameView.sql(name),
        List.of(
            "the schema "
                + name
                + " is another name for public; a real schema needs dialect=postgresql15"));
  }

  private static StatementException further(String name, String obstacle) {
    return Refusal.unsupported(
        "further schemas are not supported on this connection, and %s; to create %s, connect with dialect=postgresql15 or realSchemas=true"
            .formatted(obstacle, name));
  }

  Hints drop(Utility.DropSchema drop) throws StatementException, SQLException {
    String name = drop.names().get(0);
    if (!catalog.isThisSchema(name)) {
      if (!drop.ifExists()) {
        throw Refusal.of(SqlState.INVALID_SCHEMA_NAME, "there is no schema " + name);
      }
      return Hints.skip("nothing is dropped: there is no schema " + name);
    } else if (!isSecondName(name)) {
      throw Refusal.unsupported(
          "the schema public cannot be dropped; drop its tables, or the database");
    }
    String object = firstObject();
    if (object == null) {
      return new Hints("DROP VIEW " + SchemaNameView.NAME, List.of());
    }
    String problem = "the schema " + name + " still has " + object;
    throw drop.cascades()
        ? Refusal.unsupported(
            problem
                + ", and CASCADE would drop all of public with it; drop the objects by name, or the"
                + " database")
        : Refusal.of(SqlState.DEPENDENT_OBJECTS_STILL_EXIST, problem);
  }

  private boolean isSecondName(String name) {
    return SqlNames.same(name, catalog.schemaName()) && !SqlNames.same(name, Schema.PUBLIC);
  }

  /** Returns a table, view, sequence, type or routine, or null if there is none. */
  private String firstObject() throws SQLException {
    return catalog.tableNames().stream()
        .filter(name -> !name.startsWith("sqlite_") && !name.equals(SchemaNameView.NAME))
        .filter(name -> !name.startsWith(CollationView.PREFIX))
        .filter(name -> !HISTORY.contains(SqlNames.lower(name)))
        .map(name -> name.replaceFirst("^lockstep_(type|routine|schema)_", "the $1 "))
        .sorted()
        .findFirst()
        .orElse(null);
  }
}
