package dev.lockstep.sql.catalog;

import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.Set;

/**
 * An INTEGER PRIMARY KEY for which, in the standard mode, the statement itself refuses NULL,
 * because SQLite does not treat it as a violation of NOT NULL.
 */
public record RequiredKey(CatalogTable table, String column) {
  private static final Set<String> ROWID_NAMES = Set.of("rowid", "_rowid_", "oid");

  /**
   * Returns the table's key if it is part of a foreign key and not serial, or else null. SQLite
   * would replace NULL by the next rowid, and so attach the row to an arbitrary parent.
   */
  public static RequiredKey ofInsert(CatalogTable table) {
    if (table.createTable() == null
        || !SqlNames.lower(table.createTable()).contains("references")) {
      return null;
    }
    TableModel model = table.model();
    String key = model.hasAutoincrement() ? null : model.rowidAlias();
    return key != null
            && model.clauses(TableModel.Kind.FOREIGN_KEY).stream()
                .anyMatch(foreignKey -> foreignKey.covers(key))
        ? new RequiredKey(table, key)
        : null;
  }

  /** Returns the table's key, or null. SQLite would report NULL as a mismatch of types. */
  public static RequiredKey ofUpdate(CatalogTable table) {
    return table.columns().stream()
        .filter(CatalogTable.Column::rowid)
        .map(key -> new RequiredKey(table, key.name()))
        .findFirst()
        .orElse(null);
  }

  public boolean isNamed(String name) {
    return SqlNames.same(name, column)
        || (table.column(name) == null && ROWID_NAMES.contains(SqlNames.lower(name)));
  }

  /** Returns SQL that gives the value of an expression, and fails if that is NULL. */
  public String required(String value) {
    if (value.matches("-?\\d+") || value.contains(failure())) {
      return value;
    }
    // The lock manager narrows the locks to one key only if every branch gives the parameter.
    String otherwise =
        value.matches("\\?\\d+") ? "iif(%s, %2$s, %2$s)".formatted(failure(), value) : failure();
    return "coalesce(" + value + ", " + otherwise + ")";
  }

  /** Returns SQL that fails as NULL in the key should. */
  public String failure() {
    return new InvalidValueException(
            SqlState.NOT_NULL_VIOLATION.code(),
            "NOT NULL constraint failed: " + table.name() + "." + column)
        .raisingSql();
  }
}
