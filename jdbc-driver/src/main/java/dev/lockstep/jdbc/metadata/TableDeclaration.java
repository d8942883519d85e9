package dev.lockstep.jdbc.metadata;

import java.sql.DatabaseMetaData;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The details of a CREATE TABLE statement that SQLite's pragmas do not report: the names of keys,
 * and the deferrability of foreign keys.
 *
 * @param primaryKey the primary key's constraint name, or null
 * @param foreignKeys the foreign keys in declaration order
 */
record TableDeclaration(String primaryKey, List<ForeignKey> foreignKeys) {
  private static final TableDeclaration NONE = new TableDeclaration(null, List.of());

  /** The keywords that begin a table constraint instead of a column definition. */
  private static final Set<String> CONSTRAINTS =
      Set.of("CONSTRAINT", "PRIMARY", "UNIQUE", "CHECK", "FOREIGN");

  /**
   * The keywords that begin constraints other than keys. A constraint name before such a keyword
   * must not be attributed to a later key. For example, in {@code CONSTRAINT c NOT NULL REFERENCES
   * t}, {@code c} names the NOT NULL constraint, not the foreign key.
   */
  private static final Set<String> OTHERS =
      Set.of("CHECK", "DEFAULT", "NOT", "NULL", "COLLATE", "GENERATED", "AS");

  /**
   * A declared foreign key.
   *
   * @param name the constraint name, or null
   * @param deferrability a constant such as {@link DatabaseMetaData#importedKeyNotDeferrable}
   */
  record ForeignKey(String name, int deferrability) {}

  /** Parses a CREATE TABLE statement. Null gives a declaration without keys. */
  static TableDeclaration of(String sql) {
    if (sql == null) {
      return NONE;
    }
    Reader reader = new Reader();
    DeclarationParts.of(DriverSqlToken.of(sql), 0).parts().forEach(reader::read);
    return new TableDeclaration(reader.primaryKey, List.copyOf(reader.foreignKeys));
  }

  /** Returns the primary key's declared name, or {@code PK_} plus the table name if it has none. */
  String primaryKeyOf(String table) {
    return primaryKey == null ? "PK_" + table : primaryKey;
  }

  /**
   * Returns the foreign key with the given id, generating a name if the key has none.
   *
   * @param id SQLite's id for the key: 0 for the last key in the CREATE TABLE statement, counting
   *     backwards
   */
  ForeignKey foreignKey(String table, int id) {
    int index = foreignKeys.size() - 1 - id;
    ForeignKey declared =
        index < 0
            ? new ForeignKey(null, DatabaseMetaData.importedKeyNotDeferrable)
            : foreignKeys.get(index);
    return declared.name() != null
        ? declared
        : new ForeignKey("FK_" + table + "_" + id, declared.deferrability());
  }

  /** Collects the keys from column definitions and table constraints. */
  private static final class Reader {
    private final List<ForeignKey> foreignKeys = new ArrayList<>();

    private String primaryKey;

    void read(List<DriverSqlToken> part) {
      String name = null;
      boolean ofTable = !part.isEmpty() && CONSTRAINTS.contains(part.get(0).keyword());
      int i = ofTable ? 0 : 1;
      int depth = 0;
      for (; i < part.size(); i++) {
        String word = part.get(i).keyword();
        if (word.equals("(")) {
          depth++;
        } else if (word.equals(")")) {
          depth--;
        } else if (depth > 0) {
          continue;
        } else if (word.equals("CONSTRAINT") && i + 1 < part.size()) {
          name = part.get(++i).text();
        } else if (word.equals("PRIMARY") || word.equals("UNIQUE")) {
          primaryKey = word.equals("PRIMARY") ? name : primaryKey;
          name = null;
        } else if (word.equals("REFERENCES")) {
          foreignKeys.add(new ForeignKey(name, DatabaseMetaData.importedKeyNotDeferrable));
          name = null;
          // Skip the parent table's name, which could look like a keyword.
          i++;
        } else if (word.equals("DEFERRABLE")) {
          defer(part, i);
        } else if (OTHERS.contains(word)) {
          name = null;
        }
      }
    }

    private void defer(List<DriverSqlToken> part, int position) {
      if (foreignKeys.isEmpty() || part.get(position - 1).is("NOT")) {
        return;
      }
      boolean deferred =
          position + 2 < part.size()
              && part.get(position + 1).is("INITIALLY")
              && part.get(position + 2).is("DEFERRED");
      int last = foreignKeys.size() - 1;
      foreignKeys.set(
          last,
          new ForeignKey(
              foreignKeys.get(last).name(),
              deferred
                  ? DatabaseMetaData.importedKeyInitiallyDeferred
                  : DatabaseMetaData.importedKeyInitiallyImmediate));
    }
  }
}
