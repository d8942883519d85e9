package dev.lockstep.importer.csv;

/**
 * A column of the target table.
 *
 * @param type as declared; may be empty
 * @param isRequired whether the column is NOT NULL or part of the primary key
 */
record TableColumn(String name, String type, boolean isRequired) {}
