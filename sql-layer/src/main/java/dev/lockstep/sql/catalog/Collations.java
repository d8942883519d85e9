package dev.lockstep.sql.catalog;

import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.function.FormatGate;
import dev.lockstep.sql.runtime.value.Collation;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The collations of a database: the built-in ones, those that users define, and the default. */
public final class Collations {
  /** PostgreSQL's names for the order of code points. */
  private static final Set<String> CODE_POINTS =
      Set.of("c", "posix", "ucs_basic", "c.utf8", "c.utf-8");

  private static final Set<String> OF_SQLITE = Set.of("binary", "nocase", "rtrim");

  private final Map<String, Collation> defined = new TreeMap<>(SqlNames.ORDER);
  private final Collation ofDatabase;

  Collations(List<SchemaObject> objects) {
    objects.forEach(each -> defined.put(each.name(), CollationView.of(each.stored()).collation()));
    ofDatabase = defined.getOrDefault(CollationView.DEFAULT, Collation.C);
    defined.remove(CollationView.DEFAULT);
  }

  /** Returns the collation of the texts that have no other. */
  public Collation ofDatabase() {
    return ofDatabase;
  }

  /** Returns what CREATE COLLATION has defined, by name. */
  public Map<String, Collation> defined() {
    return Collections.unmodifiableMap(defined);
  }

  /** Whether SQLite itself has a collation of this name. */
  public static boolean isOfSqlite(String name) {
    return OF_SQLITE.contains(SqlNames.lower(name));
  }

  public static boolean isDefault(String name) {
    return SqlNames.same(name, CollationView.DEFAULT);
  }

  /** Returns the collation that every database has under a name, or null. SQLite's count as C. */
  public static Collation builtIn(String name) {
    String lower = SqlNames.lower(name);
    if (CODE_POINTS.contains(lower) || OF_SQLITE.contains(lower)) {
      return Collation.C;
    }
    try {
      return lower.endsWith(Collation.ICU_SUFFIX) && lower.length() > Collation.ICU_SUFFIX.length()
          ? Collation.ofLocale(name.substring(0, name.length() - Collation.ICU_SUFFIX.length()))
          : null;
    } catch (InvalidValueException unknown) {
      return null;
    }
  }

  /** Returns the collation with a name, or null. All schemas share one namespace. */
  public Collation find(String written) {
    String name = QualifiedName.localPart(written);
    return isDefault(name) ? ofDatabase : defined.getOrDefault(name, builtIn(name));
  }

  /** Like {@link #find}, but refuses an unknown name. */
  public Collation named(String name) throws StatementException {
    Collation collation = find(name);
    if (collation == null) {
      Collation similar = builtIn(Collation.languageTag(name) + Collation.ICU_SUFFIX);
      throw Refusal.of(
          SqlState.UNDEFINED_OBJECT,
          "collation \"%s\" does not exist; write \"%s\", or \"C\" for the order of code points"
              .formatted(name, similar == null ? "und-x-icu" : similar.name()));
    }
    return collation;
  }

  /**
   * Returns the clause that records a collation in a stored definition. SQLite reads it as BINARY,
   * while our parser takes the name from the comment.
   */
  public static String storedClause(Collation collation) {
    return "COLLATE "
        + FormatGate.mark(FirstFormat.COLLATIONS, "COLLATE " + collation.name())
        + " BINARY";
  }
}
