package dev.lockstep.sql.translate.type;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.runtime.value.CustomType;
import java.sql.SQLException;

/** Resolves the names of enums. */
final class EnumNames {
  private EnumNames() {}

  /** Returns null if there is no such enum. */
  static CustomType find(String name, Catalog catalog) throws SQLException {
    return null;
  }
}
