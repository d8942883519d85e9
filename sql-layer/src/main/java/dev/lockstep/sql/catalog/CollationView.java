package dev.lockstep.sql.catalog;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.function.FormatGate;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.value.Collation;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;

/**
 * The view that stores a user's collation, or the database's default. So whatever copies, compares
 * or guards SQLite's schema includes them.
 */
public record CollationView(String name, Collation collation) {
  public static final String PREFIX = "lockstep_collation_";

  /** The name of the database's default. */
  public static final String DEFAULT = "default";

  /** The setting of ALTER DATABASE that chooses the default. */
  public static final String SETTING = "default_collation";

  /** Returns what a view stores, or null if it is any other view. */
  public static CollationView of(StoredDefinition stored) {
    if (!stored.name().startsWith(PREFIX)) {
      return null;
    }
    Words words = Words.of(stored.sql());
    CollationView view =
        new CollationView(
            stored.name().substring(PREFIX.length()),
            new Collation(words.unquoted(words.size() - 3)));
    return view.sql().equals(stored.sql()) ? view : null;
  }

  /** Returns the definition of the view. */
  public String sql() {
    return "CREATE VIEW %s AS SELECT %s %s AS locale"
        .formatted(
            SqlNames.quoted(PREFIX + name),
            name.equals(DEFAULT)
                ? FormatGate.markAllTables(FirstFormat.COLLATIONS, SETTING)
                : FormatGate.mark(FirstFormat.COLLATIONS, "CREATE COLLATION"),
            Words.string(collation.locale()));
  }

  /** Returns the statement with which a user defines what the view stores. */
  public String definition() {
    if (name.equals(DEFAULT)) {
      return "ALTER DATABASE SET " + SETTING + " = " + Words.string(collation.name());
    }
    return "CREATE COLLATION "
        + SqlNames.quoted(name)
        + (collation.isIcu()
            ? " (provider = icu, locale = " + Words.string(collation.locale()) + ")"
            : " FROM \"C\"");
  }
}
