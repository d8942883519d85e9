package dev.lockstep.sql.standard;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * {@code ALTER TABLE … ADD CONSTRAINT} of keys, which SQLite lacks.
 *
 * <p>A primary key rebuilds the table. A unique key is a unique index. A foreign key is a part of
 * the table's definition alone, and nothing in the file but the definition changes with it. A table
 * that is dropped again takes the same key first, with the values that are there: so SQLite itself
 * says whether the key is right, and whether the rows are.
 */
final class AddedConstraint {
  private final Words words;
  private final SchemaReader schema;

  /** Where the table's own name stands. */
  private final int table;

  /** Where the constraint's kind stands. */
  private final int kind;

  private AddedConstraint(Words words, SchemaReader schema, int table, int kind) {
    this.words = words;
    this.schema = schema;
    this.table = table;
    this.kind = kind;
  }

  /** SQLite's statements, or null if it is another one. */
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

  /** Where the constraint begins. */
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
            + words.text(open, words.size()));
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
    // SQLite knows no schema here: both are in the same.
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
    String check = Words.name(schema.unusedName(present.name() + "_foreign_key"));
    // In double quotes SQLite would take the name of a column that is not there for a text.
    String list =
        words.items(columns, columnsEnd).stream()
            .map(item -> Words.name(words.unquoted(item.begin())))
            .collect(Collectors.joining(", "));
    String changed = present.with(constraint);
    // A text that SQLite cannot read again would make the whole database unreadable.
    schema.check("CREATE TABLE " + check + " " + changed);
    List<String> statements = new ArrayList<>();
    statements.add("CREATE TABLE " + check + " (" + list + ", " + key + ")");
    statements.add(
        "INSERT INTO "
            + check
            + " SELECT DISTINCT "
            + list
            + " FROM "
            + Words.name(present.name()));
    statements.add("DROP TABLE " + check);
    statements.addAll(present.replacedBy(present.beginning() + changed));
    return statements;
  }

  /** The index behind names in parentheses; the same if there are none. */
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

  /** Behind {@code ON DELETE CASCADE} and the like. Anything else could be another constraint. */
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
