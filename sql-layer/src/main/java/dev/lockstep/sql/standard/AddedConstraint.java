package dev.lockstep.sql.standard;

import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.text.SqlToken;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Translates {@code ALTER TABLE … ADD CONSTRAINT} for keys, which SQLite lacks.
 *
 * <p>A primary key rebuilds the table. A unique key becomes a unique index. A foreign key changes
 * only the table's stored definition. It is first tried on a scratch table filled with the existing
 * values, so that SQLite validates both the key and the rows.
 */
final class AddedConstraint {
  private final Words words;
  private final SchemaReader schema;

  /** The token index of the unqualified table name. */
  private final int table;

  /** The token index of UNIQUE, FOREIGN or PRIMARY. */
  private final int kind;

  private AddedConstraint(Words words, SchemaReader schema, int table, int kind) {
    this.words = words;
    this.schema = schema;
    this.table = table;
    this.kind = kind;
  }

  /** Returns the equivalent SQLite statements, or null if the statement does not add a key. */
  static List<String> translate(Words words, SchemaReader schema)
      throws UntranslatableException, SQLException {
    int add = words.afterName(2);
    if (!words.are(1, "TABLE") || add == 2 || !words.are(add, "ADD")) {
      return null;
    }
    int kind = words.are(add + 1, "CONSTRAINT") ? add + 3 : add + 1;
    AddedConstraint added = new AddedConstraint(words, schema, add - 1, kind);
    if (words.are(kind, "UNIQUE") && words.isSymbol(kind + 1, '(')) {
      return added.unique();
    }
    if (words.are(kind, "FOREIGN", "KEY")) {
      return added.foreignKey();
    }
    if (words.are(kind, "PRIMARY", "KEY")) {
      return words.isSymbol(kind + 2, '(') && words.close(kind + 2) == words.size() - 1
          ? added.primaryKey()
          : null;
    }
    return null;
  }

  private boolean isNamed() {
    return words.are(kind - 2, "CONSTRAINT");
  }

  /** Returns the index of the constraint's first token. */
  private int begin() {
    return isNamed() ? kind - 2 : kind;
  }

  private TableDefinition definition() throws InvalidStatementException, SQLException {
    return schema.requireDefinition(words.unquoted(table));
  }

  private List<String> primaryKey() throws InvalidStatementException, SQLException {
    TableDefinition present = definition();
    String changed = present.beginning() + present.with(words.text(begin(), words.size()));
    return new TableRebuild(present, changed, schema).requireKeyValues().statements();
  }

  private List<String> unique() throws SQLException {
    int open = kind + 1;
    if (words.close(open) != words.size() - 1) {
      return null;
    }
    String name =
        isNamed()
            ? words.text(kind - 1, kind)
            : Words.name(Definitions.unusedName(words, table, open, "key", schema));
    return List.of(
        "CREATE UNIQUE INDEX "
            + name
            + " ON "
            + words.text(table, table + 1)
            + " "
            + withBackticks(Words.of(words.text(open, words.size()))));
  }

  /** Requotes a key's columns. SQLite would take an unknown name in double quotes for a text. */
  private static String withBackticks(Words key) {
    List<Integer> columns = key.items(1, key.size() - 1).stream().map(Words.Range::begin).toList();
    return key.replaceEach(
        i ->
            columns.contains(i) && key.is(i, SqlToken.Type.QUOTED)
                ? Words.name(key.unquoted(i))
                : null);
  }

  private List<String> foreignKey() throws UntranslatableException, SQLException {
    int columnsEnd = afterNames(kind + 2);
    int parent = columnsEnd + 1;
    if (columnsEnd == kind + 2 || !words.are(columnsEnd, "REFERENCES")) {
      return null;
    }
    int afterParent = words.afterName(parent);
    int actions = afterNames(afterParent);
    int deferral = afterActions(actions);
    if (afterParent == parent || !isDeferral(deferral)) {
      return null;
    }
    TableDefinition present = definition();
    // SQLite allows no schema name after REFERENCES: both tables are in the same schema.
    String references = " REFERENCES " + words.text(afterParent - 1, deferral);
    String key = "FOREIGN KEY " + words.text(kind + 2, columnsEnd) + references;
    String constraint =
        (isNamed() ? words.text(kind - 2, kind) + " " : "")
            + key
            + (deferral < words.size() ? " " + words.text(deferral, words.size()) : "");
    return statements(present, key, constraint, kind + 3, columnsEnd - 1);
  }

  private List<String> statements(
      TableDefinition present, String key, String constraint, int columns, int columnsEnd)
      throws InvalidStatementException, SQLException {
    String scratch = schema.scratchName(present.name() + "_foreign_key");
    String check = Words.name(scratch);
    // Requote the column names with backticks. SQLite would treat an unknown name in double quotes
    // as a string literal.
    String list =
        words.items(columns, columnsEnd).stream()
            .map(item -> Words.name(words.unquoted(item.begin())))
            .collect(Collectors.joining(", "));
    String changed = present.with(constraint);
    present.checkSyntax(present.beginning() + changed, schema);
    List<String> statements = new ArrayList<>();
    statements.add("CREATE TABLE " + check + " (" + list + ", " + key + ")");
    statements.add(
        "INSERT INTO "
            + check
            + " SELECT DISTINCT "
            + list
            + " FROM "
            + Words.name(present.name()));
    statements.add(requireParents(scratch));
    statements.add("DROP TABLE " + check);
    statements.addAll(present.replacedBy(present.beginning() + changed));
    return statements;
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

  /**
   * Returns the index after a parenthesized list of names, or {@code open} if there is no such
   * list.
   */
  private int afterNames(int open) {
    if (!words.isSymbol(open, '(')) {
      return open;
    }
    int close = words.close(open);
    for (Words.Range item : words.items(open + 1, close)) {
      if (item.size() != 1 || words.afterName(item.begin()) != item.end()) {
        return open;
      }
    }
    return close < words.size() ? close + 1 : open;
  }

  /**
   * Returns the index after referential actions such as {@code ON DELETE CASCADE}. Other tokens are
   * not skipped, because they could start another constraint.
   */
  private int afterActions(int index) {
    int at = index;
    while (words.are(at, "ON") && words.isOneOf(at + 1, "DELETE", "UPDATE")) {
      if (words.isOneOf(at + 2, "CASCADE", "RESTRICT")) {
        at += 3;
      } else if (words.are(at + 2, "SET", "NULL")
          || words.are(at + 2, "SET", "DEFAULT")
          || words.are(at + 2, "NO", "ACTION")) {
        at += 4;
      } else {
        return at;
      }
    }
    return at;
  }

  private boolean isDeferral(int index) {
    if (index == words.size()) {
      return true;
    }
    int end = words.are(index, "NOT") ? index + 2 : index + 1;
    return words.are(end - 1, "DEFERRABLE")
        && (end == words.size()
            || words.are(end, "INITIALLY")
                && words.isOneOf(end + 1, "DEFERRED", "IMMEDIATE")
                && end + 2 == words.size());
  }
}
