package dev.lockstep.cli.importer.csv;

/**
 * A column of the table that takes the rows of a file.
 *
 * @param type as declared; may be empty
 * @param isRequired whether it takes no NULL, or makes a key of it
 */
record TableColumn(String name, String type, boolean isRequired) {}
