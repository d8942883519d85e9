package dev.lockstep.sql.ddl.hint;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CollationView;
import dev.lockstep.sql.catalog.Collations;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.Collation;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.Utility;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Translates the statements on collations to those on their {@link CollationView}s. */
record CollationChanges(Catalog catalog) {
  private static final Set<String> OPTIONS =
      Set.of("from", "provider", "locale", "lc_collate", "lc_ctype", "deterministic", "version");

  /** The tables that migration tools create before the first migration runs. */
  private static final Set<String> HISTORY =
      Set.of("flyway_schema_history", "databasechangelog", "databasechangeloglock");

  Hints create(Utility.CreateCollation create) throws StatementException {
    if (catalog.collations().find(create.name()) == null) {
      return new Hints(new CollationView(create.name(), of(create.options())).sql(), List.of());
    }
    String message = "collation \"" + create.name() + "\" already exists";
    // In PostgreSQL, the name may be in another schema, or may have been dropped with one.
    if (create.ifNotExists()
        || of(create.options()).equals(catalog.collations().find(create.name()))) {
      return Hints.skip(message);
    }
    throw Refusal.of(SqlState.DUPLICATE_OBJECT, message);
  }

  private Collation of(Map<String, String> options) throws StatementException {
    for (String option : options.keySet()) {
      if (option.equals("rules")) {
        throw Refusal.unsupported("the rules of a collation are not supported; choose a locale");
      } else if (!OPTIONS.contains(option)) {
        throw Refusal.of(Refusal.SYNTAX, "collation attribute \"" + option + "\" not recognized");
      }
    }
    if (options.containsKey("from")) {
      if (Collations.isOfSqlite(options.get("from"))) {
        throw Refusal.unsupported("SQLite's collations cannot be copied; use their own names");
      }
      return catalog.collations().named(options.get("from"));
    } else if (!SqlNames.lower(options.getOrDefault("deterministic", "true"))
        .matches("true|on|1")) {
      throw Refusal.unsupported(
          "nondeterministic collations are not supported; use CITEXT, or an index on"
              + " lower(unaccent(…))");
    }
    String locale = options.getOrDefault("locale", options.get("lc_collate"));
    if (locale == null) {
      throw Refusal.of(Refusal.INVALID_DEFINITION, "parameter \"locale\" must be specified");
    } else if ("icu".equalsIgnoreCase(options.get("provider"))) {
      try {
        return Collation.ofLocale(locale);
      } catch (InvalidValueException e) {
        throw Refusal.of(SqlState.INVALID_PARAMETER_VALUE, e.getMessage());
      }
    } else if (Collation.C.equals(Collations.builtIn(locale)) && !Collations.isOfSqlite(locale)) {
      return Collation.C;
    }
    throw Refusal.unsupported(
        "the operating system's locales are not supported; write (provider = icu, locale = %s)"
            .formatted(Words.string(Collation.languageTag(locale))));
  }

  Hints drop(Utility.DropCollation drop) throws StatementException, SQLException {
    for (String name : drop.names()) {
      if (catalog.collations().defined().containsKey(name)) {
        requireUnused(name, drop.cascades());
      } else if (catalog.collations().find(name) != null) {
        throw Refusal.of(
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST, "collation \"" + name + "\" is built in");
      } else if (!drop.ifExists()) {
        throw Refusal.of(SqlState.UNDEFINED_OBJECT, "collation \"" + name + "\" does not exist");
      }
    }
    return dropViews(drop.names());
  }

  private static Hints dropViews(List<String> names) {
    return new Hints(
        names.stream()
            .map(name -> Words.name(CollationView.PREFIX + name))
            .collect(Collectors.joining(", ", "DROP VIEW IF EXISTS ", "")),
        List.of());
  }

  /** Stored forms have the locale, but a text that names the collation may be translated again. */
  private void requireUnused(String name, boolean cascades)
      throws StatementException, SQLException {
    for (SchemaObject object : catalog.schema().objects()) {
      if (object.writtenText() != null && uses(object.writtenText(), name)) {
        String problem = "collation \"%s\" is used by %s".formatted(name, object.name());
        throw cascades
            ? Refusal.unsupported(
                problem + ", and CASCADE is not supported; change or drop that first")
            : Refusal.of(SqlState.DEPENDENT_OBJECTS_STILL_EXIST, problem);
      }
    }
  }

  private static boolean uses(String definition, String name) {
    Words words = Words.of(definition);
    return IntStream.range(0, words.size() - 1)
        .anyMatch(i ->
            words.are(i, "COLLATE")
                && SqlNames.same(
                    name, QualifiedName.localPart(words.unquoted(words.afterName(i + 1) - 1))));
  }

  /** Indexes, checks and views are stored with the default's keys, so there must be none yet. */
  Hints setDefault(String name) throws StatementException, SQLException {
    Collation present = catalog.collations().ofDatabase();
    Collation wanted = catalog.collations().named(name);
    if (wanted.equals(present)) {
      return new Hints("", List.of());
    }
    for (SchemaObject object : catalog.schema().objects(Kind.TABLE, Kind.VIEW)) {
      if (!HISTORY.contains(SqlNames.lower(object.qualifiedName().name()))) {
        throw Refusal.of(
            SqlState.NOT_IN_PREREQUISITE_STATE,
            "the default collation cannot change, since the database has %s; use ALTER COLUMN … TYPE text COLLATE %s"
                .formatted(object.name(), SqlNames.quoted(wanted.name())));
      }
    }
    if (!wanted.isIcu()) {
      return dropViews(List.of(CollationView.DEFAULT));
    } else if (present.isIcu()) {
      throw Refusal.of(
          SqlState.NOT_IN_PREREQUISITE_STATE,
          "the default collation is %s; set it to 'C' first".formatted(present.name()));
    }
    return new Hints(new CollationView(CollationView.DEFAULT, wanted).sql(), List.of());
  }
}
