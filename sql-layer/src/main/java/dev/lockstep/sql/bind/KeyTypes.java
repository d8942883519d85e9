package dev.lockstep.sql.bind;

import dev.lockstep.sql.bind.tree.Bound;
import dev.lockstep.sql.bind.tree.Lineage;
import dev.lockstep.sql.bind.tree.Reference;
import dev.lockstep.sql.bind.tree.Relation;
import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.type.SqlType;
import java.sql.SQLException;

/**
 * The types of serial keys for the choice among routines. Such a key is a rowid, and otherwise
 * counts as a bigint, but PostgreSQL chooses by the declared type.
 */
final class KeyTypes {
  private final Catalog catalog;
  private final SqlType guess;
  private boolean hasGuessed;

  KeyTypes(Catalog catalog, ColumnType guess) {
    this.catalog = catalog;
    this.guess = SqlType.of(guess);
  }

  SqlType of(CatalogTable table, CatalogTable.Column key) throws SQLException {
    ColumnType written = catalog.writtenType(table, key);
    return written.kind() == ColumnType.Kind.INTEGER ? SqlType.of(written) : guess();
  }

  /** Returns a view's column. Its stored SQL has lost the type of what it computes from a key. */
  Relation.Column ofView(Relation.Column column) {
    boolean isWide = column.type().is(SqlType.Kind.INTEGER) && column.type().size() == Long.SIZE;
    return isWide && comesFromKey(column.lineage(), false) ? column.withType(guess()) : column;
  }

  private static boolean comesFromKey(Lineage lineage, boolean isComputed) {
    if (lineage.stored() != null) {
      return isComputed && lineage.stored().rowid();
    }
    for (Bound value : lineage.values()) {
      boolean computes = isComputed || !(value.bare().meaning() instanceof Reference);
      if (value.contains(
          part ->
              part.meaning() instanceof Reference name
                  && comesFromKey(name.column().lineage(), computes))) {
        return true;
      }
    }
    return false;
  }

  /** Returns the type for a key whose declaration is not known. */
  SqlType guess() {
    hasGuessed = true;
    return guess;
  }

  boolean hasGuessed() {
    return hasGuessed;
  }
}
