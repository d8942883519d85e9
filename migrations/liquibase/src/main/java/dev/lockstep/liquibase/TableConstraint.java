package dev.lockstep.liquibase;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A constraint of a table. SQLite keeps the names of constraints only in the table's definition.
 *
 * @param name the declared name, or else the name that Lockstep's {@code DROP CONSTRAINT} accepts
 * @param columns the columns of a key, or the operands of a check
 * @param parent the table that a foreign key refers to, otherwise null
 */
record TableConstraint(String table, String name, Kind kind, List<String> columns, String parent) {
  enum Kind {
    PRIMARY_KEY,
    UNIQUE,
    FOREIGN_KEY,
    CHECK
  }

  /**
   * Returns the keys and named checks of a CREATE TABLE statement. Drop them in this order, in
   * which the generated names stay valid.
   */
  static List<TableConstraint> parse(String table, String definition) {
    List<TableConstraint> found = new ArrayList<>();
    for (SqlTokens item : SqlTokens.of(definition).items(0)) {
      for (int i = 0; i < item.size(); i++) {
        TableConstraint constraint = at(table, item, i);
        if (constraint != null) {
          found.add(constraint);
        }
      }
    }
    return IntStream.range(0, found.size()).mapToObj(i -> named(found, i)).toList();
  }

  /** Returns the constraint that begins at a token of a column or table constraint, or null. */
  private static TableConstraint at(String table, SqlTokens item, int index) {
    boolean ofTable = item.is(0, "CONSTRAINT", "PRIMARY", "UNIQUE", "FOREIGN", "CHECK");
    String name = item.is(index - 2, "CONSTRAINT") ? item.name(index - 1) : null;
    if (item.is(index, "CHECK") && name != null) {
      return new TableConstraint(
          table, name, Kind.CHECK, item.items(index).get(0).operands(), null);
    }
    if (!item.is(index, "PRIMARY", "UNIQUE", ofTable ? "FOREIGN" : "REFERENCES")) {
      return null;
    }
    List<String> columns =
        ofTable
            ? item.items(index).stream().map(column -> column.name(0)).toList()
            : List.of(item.name(0));
    if (item.is(index, "PRIMARY", "UNIQUE")) {
      Kind kind = item.is(index, "PRIMARY") ? Kind.PRIMARY_KEY : Kind.UNIQUE;
      return new TableConstraint(table, name, kind, columns, null);
    }
    int references =
        IntStream.range(index, item.size())
            .filter(i -> item.is(i, "REFERENCES"))
            .findFirst()
            .orElseThrow();
    return new TableConstraint(table, name, Kind.FOREIGN_KEY, columns, item.name(references + 1));
  }

  private static TableConstraint named(List<TableConstraint> all, int index) {
    TableConstraint key = all.get(index);
    if (key.name != null) {
      return key;
    }
    String name = key.postgresName();
    if (key.kind == Kind.FOREIGN_KEY
        && all.stream().map(TableConstraint::postgresName).filter(name::equalsIgnoreCase).count()
            > 1) {
      // Use the driver's name, which numbers the foreign keys from the last one.
      name =
          "FK_"
              + key.table
              + "_"
              + all.stream().skip(index + 1L).filter(later -> later.kind == key.kind).count();
    }
    return new TableConstraint(key.table, name, key.kind, key.columns, key.parent);
  }

  private String postgresName() {
    return kind == Kind.PRIMARY_KEY
        ? table + "_pkey"
        : table + "_" + String.join("_", columns) + (kind == Kind.FOREIGN_KEY ? "_fkey" : "_key");
  }

  boolean uses(String column) {
    return columns.stream().anyMatch(column::equalsIgnoreCase);
  }

  String drop() {
    return "ALTER TABLE "
        + SqlTokens.quoted(table)
        + " DROP CONSTRAINT IF EXISTS "
        + SqlTokens.quoted(name);
  }
}
