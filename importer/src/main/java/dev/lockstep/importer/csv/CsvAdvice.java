package dev.lockstep.importer.csv;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.SourcePosition;
import dev.lockstep.importer.core.ImportSql;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Builds error messages, with advice, for a CSV file whose header does not match the target table.
 */
final class CsvAdvice {
  private CsvAdvice() {}

  /**
   * Returns the error for a CSV file whose first row does not name the columns of the target table.
   *
   * @param nearest the most likely interpretation of the first row; null if the file is empty
   * @param columns the table's columns; empty if the table does not exist
   */
  static ImportException noNames(
      Path file, CsvLayout nearest, String table, List<TableColumn> columns) {
    if (nearest == null) {
      return new ImportException(file + " is empty; its first row must name the columns");
    }
    List<String> names = nearest.names().stream().filter(Objects::nonNull).toList();
    if (columns.isEmpty()) {
      return new ImportException(
          "there is no table "
              + table
              + "; for this file: CREATE TABLE "
              + ImportSql.quoted(table)
              + " ("
              + names.stream()
                  .map(n -> ImportSql.quoted(n) + " TEXT")
                  .collect(Collectors.joining(", "))
              + "), with types such as INTEGER, DECIMAL(10,2) or DATE where they fit");
    }
    List<String> there = columns.stream().map(TableColumn::name).toList();
    List<String> unknown =
        names.stream().filter(name -> there.stream().noneMatch(name::equalsIgnoreCase)).toList();
    SourcePosition place = nearest.header().place();
    if (unknown.size() == names.size()) {
      return new ImportException(
          place
              + ": the first row must name the columns of "
              + table
              + ", "
              + there
              + ", and has "
              + names
              + "; --header-line names another line, and --delimiter another separator");
    }
    return new ImportException(
        unknown.isEmpty()
            ? place
                + ": this header repeats a name, or has data rows above it; --header-line "
                + place.line()
                + " accepts this line anyway"
            : place
                + ": "
                + table
                + " has no column '"
                + unknown.get(0)
                + "', but "
                + there
                + "; --skip-columns '"
                + String.join(",", unknown)
                + "' skips the unknown columns");
  }
}
