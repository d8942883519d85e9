package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.ConstraintNames;
import dev.lockstep.sql.catalog.TableEditor;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.catalog.TableModel.Clause;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A table's stored definition, used for changes that SQLite's ALTER TABLE cannot make.
 *
 * @param name the table name as declared
 * @param sql the table's current CREATE TABLE statement
 */
public record TableDefinition(String name, String sql) {
  /** Returns the definition of an ordinary table, and throws if there is none of this name. */
  static TableDefinition of(Catalog catalog, String table)
      throws InvalidStatementException, SQLException {
    StoredDefinition stored = catalog.definition(table);
    if (stored == null) {
      throw catalog.isUsed(table)
          ? new InvalidStatementException(
              SqlState.WRONG_OBJECT_TYPE.code(), table + " is not an ordinary table")
          : new InvalidStatementException(
              SqlState.UNDEFINED_TABLE.code(), "no such table: " + table);
    }
    return new TableDefinition(stored.name(), stored.sql());
  }

  /** Returns the constraint of this name, and throws if there is none. */
  Clause constraint(String constraint) throws InvalidStatementException {
    Clause found = new ConstraintNames(TableModel.of(sql)).find(constraint);
    if (found == null) {
      throw new InvalidStatementException(
          SqlState.UNDEFINED_OBJECT.code(),
          "no such constraint: " + constraint + " of table " + name);
    }
    return found;
  }

  /**
   * Returns the statements that overwrite the stored definition with one that has a further column,
   * as SQLite's ADD COLUMN does. They hold only the new part, since one ALTER may add many columns.
   */
  List<String> extendedTo(String changed, Catalog catalog)
      throws InvalidStatementException, SQLException {
    checkSyntax(changed, catalog);
    int start = Arrays.mismatch(sql.toCharArray(), changed.toCharArray());
    String addition = changed.substring(start, start + changed.length() - sql.length());
    int kept = sql.codePointCount(0, start);
    // The scratch table increments the schema version.
    String scratch = Words.name(catalog.scratchName(name + "_check"));
    return List.of(
        "CREATE TABLE " + scratch + " (found)",
        "DROP TABLE " + scratch,
        "PRAGMA writable_schema = ON",
        "UPDATE sqlite_schema SET sql = iif(length(sql) = %s, substr(sql, 1, %s) || %s || substr(sql, %s), %s) WHERE type = 'table' AND name = %s"
            .formatted(
                sql.codePointCount(0, sql.length()),
                kept,
                Words.string(addition),
                kept + 1,
                alteredMeanwhile(),
                Words.string(name)),
        "PRAGMA writable_schema = RESET");
  }

  TableEditor edit() {
    return new TableEditor(TableModel.of(sql));
  }

  /**
   * Returns statements that overwrite the stored definition. SQLite allows this if the new
   * definition matches the rows as stored (sqlite.org/lang_altertable.html, "Making Other Kinds Of
   * Table Schema Changes").
   */
  public List<String> replacedBy(String changed) throws InvalidStatementException, SQLException {
    if (!TableLayout.of(name, changed).equals(TableLayout.of(name, sql))) {
      throw new InvalidStatementException(
          SqlState.NOT_SUPPORTED.code(),
          "the changed definition of " + name + " does not fit its rows; rebuild the table");
    }
    return List.of(
        "PRAGMA writable_schema = ON",
        "UPDATE sqlite_schema SET sql = CASE sql WHEN "
            + Words.string(sql)
            + " THEN "
            + Words.string(changed)
            + " ELSE "
            + alteredMeanwhile()
            + " END WHERE type = 'table' AND name = "
            + Words.string(name),
        "PRAGMA writable_schema = RESET");
  }

  /**
   * Returns SQL statements that guard against a concurrent schema change. When executed, they fail
   * if the table, its indexes or its triggers have been altered since this call. They also create
   * and drop a helper table, which increments the schema version and so makes other connections
   * notice the change made by {@link #replacedBy}.
   */
  List<String> requireUnchanged(Catalog catalog) throws SQLException {
    String known =
        Stream.concat(
                Stream.of(sql),
                catalog.indexesAndTriggers(name).stream().map(each -> each.stored().sql()))
            .map(Words::string)
            .collect(Collectors.joining(", "));
    String check = Words.name(catalog.scratchName(name + "_check"));
    return List.of(
        "CREATE TABLE " + check + " (found)",
        "INSERT INTO %s SELECT %s FROM sqlite_schema WHERE tbl_name = %s COLLATE NOCASE AND sql NOT IN (%s)"
            .formatted(check, alteredMeanwhile(), Words.string(name), known),
        "DROP TABLE " + check);
  }

  /**
   * Returns the statements that overwrite the table's stored CREATE TABLE with {@code changed}, and
   * that fail if the table was altered concurrently. Checks first that SQLite can compile {@code
   * changed}.
   */
  List<String> checkedAndReplacedBy(String changed, Catalog catalog)
      throws InvalidStatementException, SQLException {
    checkSyntax(changed, catalog);
    return Stream.concat(requireUnchanged(catalog).stream(), replacedBy(changed).stream()).toList();
  }

  /**
   * Checks that SQLite can compile and load the changed CREATE TABLE statement. Storing an invalid
   * statement would make the database unreadable.
   */
  public void checkSyntax(String changed, Catalog catalog)
      throws InvalidStatementException, SQLException {
    catalog.check(renamed(changed, catalog.scratchName(name + "_new")));
    TableLayout.of(name, changed);
  }

  /** Returns a CREATE TABLE statement under another name. */
  static String renamed(String createTable, String newName) throws InvalidStatementException {
    try {
      return new TableEditor(TableModel.parse(createTable, Dialect.SQLITE)).renamed(newName);
    } catch (StatementException e) {
      throw new InvalidStatementException(e.error().sqlState(), e.error().message());
    }
  }

  /** Returns an SQL expression that raises the error for a concurrently altered table. */
  String alteredMeanwhile() {
    return error("table " + name + " was altered meanwhile; try again");
  }

  /** Returns an SQL expression that raises an error with the given SQLSTATE and message. */
  static String error(String sqlState, String message) {
    return error(new InvalidValueException(sqlState, message).encoded());
  }

  /** Returns an SQL expression that raises an error with the given message. */
  static String error(String message) {
    return "lockstep_error(" + Words.string(message) + ")";
  }
}
