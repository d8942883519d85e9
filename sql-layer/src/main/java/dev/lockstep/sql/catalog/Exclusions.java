package dev.lockstep.sql.catalog;

import dev.lockstep.sql.syntax.ExclusionIndex;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.List;

/** Finds the exclusion constraints among the indexes of a schema. */
public final class Exclusions {
  private Exclusions() {}

  /** Returns an object's stored form as a constraint, or null if it is none. */
  public static ExclusionIndex stored(SchemaObject object) {
    return object.kind() == SchemaObject.Kind.INDEX && ExclusionIndex.mayBeIn(object.stored().sql())
        ? ExclusionIndex.of(object.parsedStored())
        : null;
  }

  /** Like {@link #stored}, in its author's words if they are known. */
  public static ExclusionIndex written(SchemaObject object) {
    ExclusionIndex stored = stored(object);
    ExclusionIndex written = stored == null ? null : ExclusionIndex.of(object.parsedWritten());
    return written == null ? stored : written;
  }

  /** Returns the names of the indexes of a table's constraints. */
  public static List<String> namesOn(String table, Catalog catalog) throws SQLException {
    return catalog.indexesOf(table).stream()
        .filter(index -> stored(index) != null)
        .map(SchemaObject::name)
        .toList();
  }

  /** Whether an index is that of a constraint of the table. */
  public static boolean isOn(String table, String index, Catalog catalog) throws SQLException {
    return namesOn(table, catalog).stream().anyMatch(each -> SqlNames.same(each, index));
  }
}
