package dev.lockstep.sql.runtime.index;

import dev.lockstep.sql.runtime.function.FeedFunctions;
import dev.lockstep.sql.runtime.inverted.InvertedIndex;
import dev.lockstep.sql.runtime.stored.InternalTables;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the TEMP triggers that keep the postings of one inverted index.
 *
 * <p>A foreign key's action or another trigger may change a row again before its own trigger runs.
 * So these triggers read the row from the table: they add all its present terms, and delete none of
 * them. In whatever order they run, a row thus ends up with all its terms.
 *
 * @param columns those of the table
 * @param isOldReliable false if a BEFORE trigger may have changed a row since OLD was read
 */
record PostingTriggers(InvertedIndex index, List<String> columns, boolean isOldReliable) {
  /** Begins like the names of feeds' triggers, so that {@code ReplaceRule} allows for them. */
  static final String PREFIX = "capture_" + InternalTables.POSTINGS_PREFIX;

  /** Keeps the entries of the statement before it out of {@code total_changes()}. */
  private static final String DISCOUNT = "SELECT " + FeedFunctions.DISCOUNT + "(changes()); ";

  /** Returns what follows the name in the definition of each trigger, by that name. */
  Map<String, String> definitions() {
    String table = " ON main." + SqlNames.quoted(index.table());
    String changed =
        Stream.concat(Stream.of("_rowid_"), usedColumns())
            .map(name -> "old.%1$s IS NOT new.%1$s COLLATE BINARY".formatted(name))
            .collect(Collectors.joining(" OR ", " WHEN ", ""));
    Map<String, String> definitions = new TreeMap<>();
    definitions.put(name("insert"), "AFTER INSERT" + table + body(addition()));
    definitions.put(name("delete"), "AFTER DELETE" + table + body(removal()));
    definitions.put(
        name("update"),
        "AFTER UPDATE" + table + (isOldReliable ? changed : "") + body(removal() + addition()));
    return definitions;
  }

  private String name(String operation) {
    return "capture_" + index.postings() + "_" + operation;
  }

  private static String body(String statements) {
    return " BEGIN " + statements + "END";
  }

  /** Unlike OR IGNORE, this clause is not overridden by that of the client's write. */
  private String addition() {
    return "INSERT INTO %s SELECT value, new._rowid_ FROM %s WHERE TRUE ON CONFLICT DO NOTHING; %s"
        .formatted(index.postings(), presentTerms("new"), DISCOUNT);
  }

  private String removal() {
    String oldRow =
        Stream.concat(Stream.of("NULL"), usedColumns().map(name -> "old." + name + " AS " + name))
            .collect(Collectors.joining(", "));
    return ("DELETE FROM %s WHERE id = old._rowid_ AND term IN (SELECT value FROM"
            + " temp.json_each((SELECT %s FROM (SELECT %s))) EXCEPT SELECT value FROM %s); %s")
        .formatted(index.postings(), index.terms(), oldRow, presentTerms("old"), DISCOUNT);
  }

  /** Returns the terms of the row that now has the rowid of OLD or NEW, if there is one. */
  private String presentTerms(String row) {
    return "temp.json_each((SELECT %s FROM main.%s AS present WHERE present._rowid_ = %s._rowid_))"
        .formatted(index.terms(), SqlNames.quoted(index.table()), row);
  }

  private Stream<String> usedColumns() {
    return columns.stream().filter(index::reads).map(SqlNames::quoted);
  }
}
