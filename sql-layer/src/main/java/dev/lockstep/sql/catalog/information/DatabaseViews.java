package dev.lockstep.sql.catalog.information;

import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.SettingFunction;
import dev.lockstep.sql.runtime.stored.NameNumbers;
import dev.lockstep.sql.runtime.value.Collation;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** The views of {@code pg_catalog} about the database as a whole. */
final class DatabaseViews {
  /** PostgreSQL's number for UTF-8. */
  static final int ENCODING = 6;

  private static final Oid TABLESPACE = new Oid(1_663, "pg_default");

  private DatabaseViews() {}

  static View<?> namespaces(DescribedSchema schema) {
    return new View<>(schema.naming().namespaces())
        .about(namespace -> AclObjects.ofSchema(namespace, schema))
        .oid("oid", namespace -> namespace)
        .text("nspname", Naming::nameOf)
        .owner("nspowner", schema)
        .acl("nspacl");
  }

  static View<?> database(DescribedSchema schema) throws SQLException {
    Collation collation = schema.model().collations().ofDatabase();
    return new View<>(List.of(schema.databaseName()))
        .about(name -> AclObjects.DATABASE)
        .oid("oid", DatabaseViews::oidOf)
        .text("datname", name -> name)
        .always(false, "datistemplate")
        .owner("datdba", schema)
        .always(ENCODING, "encoding")
        .always(true, "datallowconn")
        .always(-1, "datconnlimit")
        .always(TABLESPACE, "dattablespace")
        .text("datlocprovider", name -> collation.isIcu() ? "i" : "c")
        .always(SettingFunction.DEFAULTS.get("lc_collate"), "datcollate")
        .always(SettingFunction.DEFAULTS.get("lc_ctype"), "datctype")
        .text("daticulocale", name -> collation.isIcu() ? collation.locale() : null)
        .acl("datacl");
  }

  private static Oid oidOf(String database) {
    return new Oid(NameNumbers.DATABASE.of(database), Sequence.spelled(database));
  }

  /** Defines {@code pg_database_size}. */
  static String size(CatalogCall call) throws StatementException, SQLException {
    return "CAST("
        + ifThisOne(call, 1, "(SELECT size_bytes FROM lockstep.databases)")
        + " AS BIGINT)";
  }

  /** Returns SQL that fails unless an argument identifies the only row of {@code pg_database}. */
  static String ifThisOne(CatalogCall call, int argument, String value)
      throws StatementException, SQLException {
    String name = call.schema().databaseName();
    String unknown =
        call.failure(
            SqlState.INVALID_CATALOG_NAME,
            "not the database of this connection; query lockstep.all_databases");
    return ("CASE WHEN ?%s IS NULL THEN NULL WHEN CAST(?%1$s AS TEXT) = %s OR %s IS NOT NULL"
            + " THEN %s ELSE %s END")
        .formatted(
            argument,
            Words.string(name),
            call.text(argument, Map.of(oidOf(name), name)),
            value,
            unknown);
  }

  static View<?> tablespaces() {
    return new View<>(List.of(TABLESPACE))
        .oid("oid", space -> space)
        .text("spcname", Oid::name)
        .always(Oid.OWNER, "spcowner")
        .nulls("TEXT[]", "spcacl", "spcoptions");
  }

  static View<?> settings() {
    return new View<>(SettingFunction.DEFAULTS.keySet().stream().sorted().toList())
        .text("name", name -> name)
        .computed("setting", "TEXT", name -> "current_setting(" + Words.string(name) + ")")
        .nulls(
            "TEXT", "unit", "category", "short_desc", "extra_desc", "context", "vartype", "source");
  }
}
