package dev.lockstep.importer.api;

/**
 * The database product for which an SQL file was written. The constant names are the values of
 * {@code --dialect}.
 */
public enum DumpDialect {
  sqlite,
  postgresql,
  mysql
}
