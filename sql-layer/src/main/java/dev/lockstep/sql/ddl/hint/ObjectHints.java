package dev.lockstep.sql.ddl.hint;

import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.text.SqlNames;
import java.sql.SQLException;
import java.util.Set;

/** Handles statements about objects that Lockstep does not keep, such as extensions and schemas. */
final class ObjectHints {
  /** The extensions that add no unknown type, so that whatever is missing fails when it is used. */
  private static final Set<String> EXTENSIONS =
      Set.of(
          "bloom",
          "btree_gin",
          "btree_gist",
          "citext",
          "fuzzystrmatch",
          "intarray",
          "moddatetime",
          "pg_buffercache",
          "pg_prewarm",
          "pg_stat_statements",
          "pg_trgm",
          "pgcrypto",
          "pgstattuple",
          "plpgsql",
          "tablefunc",
          "unaccent",
          "uuid-ossp");

  /** The kinds of object that cannot be created. */
  private static final String ABSENT =
      "AGGREGATE|MATERIALIZED VIEW|POLICY|RULE|CAST|OPERATOR|COLLATION"
          + "|PUBLICATION|EVENT TRIGGER|FOREIGN TABLE|TEXT SEARCH \\w+";

  private ObjectHints() {}

  static void remove(HintedStatement statement) throws StatementException, SQLException {
    Outline all = statement.outline;
    if (all.has("^CREATE EXTENSION \\S+")) {
      createExtension(statement, all.find("EXTENSION (?:IF NOT EXISTS )?(\\S+)"));
    } else if (all.has("^DROP EXTENSION \\S+|^ALTER EXTENSION \\S+ UPDATE")) {
      statement.skip("no extension is changed or dropped: what Lockstep has of it is built in");
    } else if (all.is("CREATE SCHEMA (IF NOT EXISTS )?\\S+( AUTHORIZATION \\S+)?")) {
      if (HintedStatement.isThisSchema(all.find("SCHEMA (?:IF NOT EXISTS )?(\\S+)").value())) {
        statement.skip("the schema public exists already");
      }
    } else if (all.is("DROP SCHEMA IF EXISTS \\S+( CASCADE| RESTRICT)?")) {
      if (!HintedStatement.isThisSchema(all.find("EXISTS (\\S+)").value())) {
        statement.skip("nothing is dropped: the only schema is public");
      }
    } else if (all.is("GRANT USAGE ON SCHEMA PUBLIC TO .+")) {
      statement.skip("USAGE is not granted: every user has it for the schema public");
    } else if (all.is("ALTER (SCHEMA|DATABASE|TYPE|DOMAIN) \\S+ OWNER TO \\S+")) {
      statement.skip(TableHints.OWNER);
    } else if (all.has("^(CREATE|ALTER|DROP) STATISTICS \\S+")) {
      statement.skip("extended statistics are ignored: ANALYZE measures the indexes");
    } else if (all.has("^DROP (" + ABSENT + ") IF EXISTS \\S+")) {
      statement.skip("nothing is dropped: Lockstep has no " + all.find("^DROP (.+?) IF"));
    } else if (all.is("DROP TRIGGER (IF EXISTS )?\\S+ ON \\S+( CASCADE| RESTRICT)?")) {
      dropTrigger(statement, all.find("(\\S+) ON"), all.find("ON (\\S+)"));
    } else if (isDiscardedComment(all)) {
      statement.skip("the comment is discarded: only tables, views and columns keep one");
    }
  }

  private static void createExtension(HintedStatement statement, Outline extension)
      throws StatementException {
    String name = SqlNames.lower(extension.value());
    if (!EXTENSIONS.contains(name)) {
      throw Refusal.unsupported(
              "the extension "
                  + name
                  + " is not supported; leave it out, and use built-in types such as JSONB or TEXT")
          .at(extension.span());
    }
    statement.skip(
        "the extension "
            + name
            + " is not installed: its functions are built in, or refused when they are used");
  }

  /** SQLite's DROP TRIGGER names no table, so it could drop the trigger of another one. */
  private static void dropTrigger(HintedStatement statement, Outline trigger, Outline table)
      throws StatementException, SQLException {
    if (HintedStatement.isOfThisSchema(table)
        && statement.catalog().triggers(table.value()).stream()
            .anyMatch(each -> SqlNames.same(each.name(), trigger.value()))) {
      statement.remove(statement.outline.find("(ON .*)"));
    } else if (statement.outline.has("IF EXISTS")) {
      statement.skip("nothing is dropped: the table has no such trigger");
    } else {
      statement.requireRelation(table);
      throw Refusal.of(
              SqlState.UNDEFINED_OBJECT, "no such trigger: " + trigger.sql() + " on " + table.sql())
          .at(trigger.span());
    }
  }

  private static boolean isDiscardedComment(Outline all) {
    Outline relation = all.find("^COMMENT ON (?:INDEX|SEQUENCE) (\\S+) IS");
    return all.is("COMMENT ON .+ IS (NULL|E? ?'[ ']*)")
        && (relation == null
            ? all.has(
                "^COMMENT ON"
                    + " (SCHEMA|DATABASE|EXTENSION|TYPE|DOMAIN|ROLE|STATISTICS|LANGUAGE|TABLESPACE|CONSTRAINT"
                    + " \\S+ ON DOMAIN (?!IS )\\S+|"
                    + ABSENT
                    + ")")
            : HintedStatement.isImplicit(relation));
  }
}
