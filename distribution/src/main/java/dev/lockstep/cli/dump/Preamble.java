package dev.lockstep.cli.dump;

import dev.lockstep.importer.dumpformat.Audience;
import dev.lockstep.importer.dumpformat.DumpWriter;
import dev.lockstep.importer.dumpformat.GuardSettings;
import dev.lockstep.sql.catalog.CollationView;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.runtime.value.TypeDefinition;
import dev.lockstep.sql.runtime.value.TypeRegistry;
import dev.lockstep.sql.syntax.ExclusionIndex;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Writes what tables need: the settings, PostgreSQL's extensions, schemas, collations and types.
 */
final class Preamble {
  /** The transaction keeps a dump that fails or is cut off from loading in part. */
  private static final List<String> SETTINGS =
      List.of(
          "SET client_encoding = 'UTF8'",
          "SET standard_conforming_strings = on",
          "SET check_function_bodies = off",
          "SET TIME ZONE 'UTC'",
          "BEGIN");

  /** What Lockstep has built in, by the extension that PostgreSQL needs for it. */
  private static final Map<String, String> EXTENSIONS =
      new TreeMap<>(
          Map.of(
              "btree_gist", ExclusionIndex.RANGE_KEY + "\\('gist[^']*=",
              "pg_trgm", "(?:word_)?similarity\\s*\\(|_trgm_ops",
              "pgcrypto", "(?:digest|hmac|crypt|gen_salt|gen_random_bytes)\\s*\\(",
              "unaccent", "unaccent\\s*\\(",
              "uuid-ossp", "uuid_(?:generate_v\\w+|nil|ns_\\w+)\\s*\\("));

  static {
    for (TypeDefinition type : TypeRegistry.ALL) {
      if (type.extension() != null) {
        EXTENSIONS.merge(
            type.extension(), type.name() + "\\b", (one, other) -> "(?:" + one + "|" + other + ")");
      }
    }
  }

  private Preamble() {}

  static void write(DumpedSchema schema, GuardSettings guards, PostgresText text, DumpWriter out)
      throws IOException {
    out.gap();
    for (String sql : SETTINGS) {
      out.statement(Audience.POSTGRESQL, sql);
    }
    List<DumpedObject> objects = schema.all(Kind.values());
    for (Map.Entry<String, String> extension : EXTENSIONS.entrySet()) {
      Pattern use = Pattern.compile("(?i)(?:\\b|LOCKSTEP_TEXT_)" + extension.getValue());
      if (objects.stream().anyMatch(each -> use.matcher(each.written()).find())) {
        out.statement(
            Audience.POSTGRESQL,
            "CREATE EXTENSION IF NOT EXISTS " + SqlNames.quoted(extension.getKey()));
      }
    }
    for (String sql : guards.statements()) {
      out.statement(Audience.LOCKSTEP, sql);
    }
    for (DumpedObject view : schema.all(Kind.SCHEMA_NAME)) {
      String name = SqlNames.quoted(view.model().name());
      out.statement(Audience.BOTH, "CREATE SCHEMA IF NOT EXISTS " + name);
      out.statement(Audience.POSTGRESQL, "SET search_path = " + name + ", public");
    }
    for (String name : schema.schemas()) {
      out.statement(Audience.BOTH, "CREATE SCHEMA " + SqlNames.quoted(name));
    }
    out.gap();
    for (DumpedObject collation : schema.all(Kind.COLLATION)) {
      // PostgreSQL's default is chosen with CREATE DATABASE.
      boolean isDefault = collation.model().name().equals(CollationView.DEFAULT);
      out.statement(isDefault ? Audience.LOCKSTEP : Audience.BOTH, collation.written());
    }
    // A domain may be based on an enum.
    for (String start : List.of("CREATE TYPE", "CREATE DOMAIN")) {
      for (DumpedObject type : schema.all(Kind.TYPE)) {
        String definition = type.written();
        if (definition.startsWith(start)) {
          out.statement(Audience.BOTH, text.respelled(definition));
        }
      }
    }
  }
}
