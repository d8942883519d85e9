package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.ConstraintNames;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.catalog.TableModel.Clause;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.value.TypeCheck;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Builds the statements that fail if a table's present rows violate one of its constraints. */
public record RowChecks(TableModel table, Catalog catalog) {
  /** How many rows are checked. */
  enum Rows {
    NONE(" LIMIT 0"),
    /** Enough if all rows have the same value, as in a new column. */
    ONE(" LIMIT 1"),
    ALL("");

    private final String limit;

    Rows(String limit) {
      this.limit = limit;
    }
  }

  /** Returns the statements for a check, a foreign key or NOT NULL, and none for other clauses. */
  List<String> of(Clause clause, Rows rows) throws SQLException {
    if (clause.rule() instanceof Constraint.ForeignKey key) {
      String parentKey =
          key.parentColumns().isEmpty() ? "" : " (" + list(key.parentColumns()) + ")";
      return ofForeignKey(
          "FOREIGN KEY (%s) REFERENCES %s%s"
              .formatted(list(clause.columns()), Words.name(key.parent().name()), parentKey),
          clause.columns(),
          rows);
    } else if (clause.rule() instanceof Constraint.Check check) {
      String name =
          Objects.requireNonNullElseGet(
              new ConstraintNames(table).of(clause),
              () -> "the type of " + clause.columns().get(0));
      return failIf(
          "NOT (" + table.text(check.condition().span()) + ")",
          rows,
          SqlState.CHECK_VIOLATION,
          "CHECK constraint failed: " + name);
    } else if (clause.isNotNull()) {
      String column = clause.columns().get(0);
      // SQLite would answer IS NULL from the definition.
      return failIf(
          "typeof(" + Words.name(column) + ") = 'null'",
          rows,
          SqlState.NOT_NULL_VIOLATION,
          "the NOT NULL column %s.%s would contain NULL; give it a default"
              .formatted(table.name(), column));
    }
    return List.of();
  }

  /** Returns the statements for the user's checks, except those that are NOT VALID. */
  public List<String> ofValidChecks() throws SQLException {
    List<String> statements = new ArrayList<>();
    for (Clause check : table.clauses()) {
      String text = table.text(check.span());
      if (check.rule() instanceof Constraint.Check
          && !TypeCheck.isTypeCheck(text)
          && !NotValid.isMarked(text)) {
        statements.addAll(of(check, Rows.ALL));
      }
    }
    return statements;
  }

  private List<String> failIf(String condition, Rows rows, SqlState state, String message) {
    String error = TableDefinition.error(state.code(), message);
    String name = Words.name(table.name());
    return List.of(
        rows == Rows.ALL
            ? "SELECT %s FROM %s WHERE %s".formatted(error, name, condition)
            : "SELECT iif(%s, %s, 0) FROM %s%s".formatted(condition, error, name, rows.limit));
  }

  /**
   * Tries a foreign key on a scratch table, so that SQLite validates both the key and the values.
   */
  List<String> ofForeignKey(String key, List<String> columns, Rows rows) throws SQLException {
    String scratch = catalog.scratchName(table.name() + "_foreign_key");
    return List.of(
        "CREATE TABLE %s (%s, %s)".formatted(Words.name(scratch), list(columns), key),
        "INSERT INTO %s SELECT DISTINCT %s FROM %s%s"
            .formatted(Words.name(scratch), list(columns), Words.name(table.name()), rows.limit),
        requireParents(scratch),
        "DROP TABLE " + Words.name(scratch));
  }

  /**
   * Returns a check for the case that keys are deferred, when DROP TABLE would hide a violation.
   */
  private static String requireParents(String table) {
    return ("DELETE FROM %s WHERE (SELECT CASE WHEN NOT foreign_keys THEN 0"
            + " WHEN EXISTS (SELECT 1 FROM pragma_foreign_key_check(%s)) THEN %s END"
            + " FROM pragma_foreign_keys)")
        .formatted(
            Words.name(table),
            Words.string(table),
            TableDefinition.error(
                SqlState.FOREIGN_KEY_VIOLATION.code(), "FOREIGN KEY constraint failed"));
  }

  private static String list(List<String> columns) {
    return columns.stream().map(Words::name).collect(Collectors.joining(", "));
  }
}
