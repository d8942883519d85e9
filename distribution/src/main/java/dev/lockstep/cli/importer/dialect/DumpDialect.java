package dev.lockstep.cli.importer.dialect;

/** The database for which an SQL file was written. The names are the values of an option. */
public enum DumpDialect {
  sqlite,
  postgresql,
  mysql
}
