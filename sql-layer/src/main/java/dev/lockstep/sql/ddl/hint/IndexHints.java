package dev.lockstep.sql.ddl.hint;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;

/** Removes the hints of CREATE INDEX and DROP INDEX. */
final class IndexHints {
  private static final String CONCURRENTLY =
      "CONCURRENTLY is ignored: other writes wait until the statement has finished";

  private IndexHints() {}

  static void remove(HintedStatement statement) throws SQLException {
    Outline index = statement.outline;
    statement.remove(index.find("^DROP INDEX (CONCURRENTLY) \\S+"), CONCURRENTLY);
    Outline table =
        index.find(
            "^CREATE (?:UNIQUE )?INDEX (?:\\S+ ){0,5}?ON (?:ONLY )?(\\S+) (?:USING \\S+ )?<>");
    if (table == null || index.find("(<>)").names().isEmpty()) {
      return;
    }
    statement.remove(index.find("INDEX (CONCURRENTLY)"), CONCURRENTLY);
    statement.remove(index.find("ON (ONLY) (?!USING |<>)\\S+"));
    Outline keys = index.find("(<>)");
    Outline method = index.find("^CREATE INDEX .*? USING (GIN|GIST|SPGIST|BLOOM) <>");
    if (method != null) {
      leaveEmpty(statement, table, keys);
      statement.warn(
          "an index USING "
              + SqlNames.lower(method.value())
              + " stays empty: searches that would use it read the table");
      return;
    }
    statement.remove(
        index.find("(USING (?:BRIN|HASH)) <>"),
        "the index method is ignored: every index is a B-tree");
    keys.elements().forEach(key -> removeFromKey(statement, key));
    Outline included = index.find("^CREATE INDEX .*? <> INCLUDE (<>)");
    Outline options = index.find("(<>.*?)(?: WHERE .*)?$");
    if (included == null) {
      removeFromUniqueKey(statement, options);
    } else {
      String list = statement.current(keys);
      statement.replace(
          keys, list.substring(0, list.length() - 1) + ", " + included.sql().substring(1));
      statement.remove(
          options.find("(INCLUDE <>)"), "the columns of INCLUDE become the last keys of the index");
    }
    TableHints.removeStorage(statement, options);
  }

  /** Removes what an index has in common with a primary key or unique constraint. */
  static void removeFromUniqueKey(HintedStatement statement, Outline key) {
    statement.remove(key.find("(?:<>|UNIQUE) (NULLS DISTINCT)"));
    statement.remove(
        key.find("<> (INCLUDE <>)"),
        "INCLUDE is ignored in a unique key: its columns are read from the table");
  }

  private static void removeFromKey(HintedStatement statement, Outline key) {
    statement.remove(
        key.find("^(?!NOT )(?:[\\w\"]\\S*(?: <>)?|<>)(?: COLLATE \\S+)? (\\S+_OPS(?: <>)?)"),
        "the operator class is ignored: the index has the order of its type");
    statement.remove(
        key.find("\\S+ (NULLS (?:FIRST|LAST))$"),
        "NULLS FIRST or LAST is ignored in an index: queries still sort as they ask");
  }

  /**
   * Makes an index without entries, since a B-tree would cost writes and serve none of the
   * searches. It has the name and the columns, so that later statements can drop or rename them.
   */
  private static void leaveEmpty(HintedStatement statement, Outline table, Outline keys)
      throws SQLException {
    CatalogTable indexed = statement.catalog().table(table.value());
    Set<String> columns = new LinkedHashSet<>();
    for (Outline key : keys.elements()) {
      if (key.has(Outline.GROUP)) {
        key.names().stream()
            .filter(name -> indexed != null && indexed.column(name) != null)
            .forEach(columns::add);
      } else {
        key.names().stream().limit(1).forEach(columns::add);
      }
    }
    String list = columns.stream().map(Words::name).collect(Collectors.joining(", "));
    statement.replace(
        statement.outline.find("(USING .*)"),
        "(" + (list.isEmpty() ? "0" : list) + ") WHERE 0 = 1");
  }
}
