package dev.lockstep.sql.translate.ddl;

import dev.lockstep.sql.catalog.SchemaReader;
import dev.lockstep.sql.error.UntranslatableException;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Translates {@code GENERATED … AS IDENTITY} in CREATE TABLE to {@code INTEGER PRIMARY KEY
 * AUTOINCREMENT}. AUTOINCREMENT cannot start below 1, so a column with a lower START WITH takes its
 * default from a sequence instead. The rest of the statement is unchanged.
 */
final class IdentityColumn {
  private static final String[] CONSTRAINTS = {
    "CONSTRAINT",
    "PRIMARY",
    "NOT",
    "NULL",
    "UNIQUE",
    "CHECK",
    "DEFAULT",
    "COLLATE",
    "REFERENCES",
    "GENERATED"
  };

  private final Words words;
  private final Words.Range column;

  /** The tokens between the column's name and its constraints. */
  private final Words.Range type;

  private final Words.Range identity;

  private IdentityColumn(Words words, Words.Range column, Words.Range identity) {
    this.words = words;
    this.column = column;
    this.identity = identity;
    int end = column.begin() + 1;
    while (end < column.end() && !words.isOneOf(end, CONSTRAINTS)) {
      end = words.isSymbol(end, '(') ? words.close(end) + 1 : end + 1;
    }
    this.type = new Words.Range(column.begin() + 1, end);
  }

  /** Returns the equivalent SQLite statements, or null if the table has no identity column. */
  static List<String> translate(Words words, SchemaReader schema)
      throws UntranslatableException, SQLException {
    int name = words.are(2, "IF", "NOT", "EXISTS") ? 5 : 2;
    int open = words.afterName(name);
    if (open == name || !words.isSymbol(open, '(')) {
      return null;
    }
    List<Words.Range> items = words.items(open + 1, words.close(open));
    for (Words.Range item : items) {
      Words.Range identity = identity(words, item);
      if (identity != null) {
        String table = words.unquoted(open - 1);
        List<String> statements =
            new IdentityColumn(words, item, identity).translate(items, table, schema);
        // If CREATE TABLE IF NOT EXISTS finds an existing table, skip the follow-up statements.
        // They must not change that table's identity counter.
        return statements != null && name > 2 && schema.isUsed(table)
            ? statements.subList(0, 1)
            : statements;
      }
    }
    return null;
  }

  /**
   * Returns the token range of a column's {@code GENERATED {ALWAYS | BY DEFAULT [ON NULL]} AS
   * IDENTITY [(…)]} clause, or null.
   */
  private static Words.Range identity(Words words, Words.Range item) {
    for (int i = item.begin() + 1; i < item.end(); i++) {
      if (words.are(i, "GENERATED")) {
        int as = words.are(i + 1, "BY", "DEFAULT") ? i + 3 : i + 2;
        as += words.are(as, "ON", "NULL") ? 2 : 0;
        boolean known = as > i + 2 || words.are(i + 1, "ALWAYS");
        if (known && words.are(as, "AS", "IDENTITY")) {
          int end = words.isSymbol(as + 2, '(') ? words.close(as + 2) + 1 : as + 2;
          return end <= item.end() ? new Words.Range(i, end) : null;
        }
      }
    }
    return null;
  }

  private List<String> translate(List<Words.Range> items, String table, SchemaReader schema)
      throws UntranslatableException, SQLException {
    SequenceOptions options = SequenceOptions.parse(words.text(optionsBegin(), identity.end() - 1));
    if (options == null) {
      return null;
    }
    if (options.increment() != 1) {
      throw new UntranslatableException("an identity column that does not count by one");
    }
    int key = keyEnd(items);
    if (options.start() < 1) {
      return withSequence(options, key, table, schema);
    }
    String sql =
        rewritten(
            key < 0 ? " INTEGER PRIMARY KEY AUTOINCREMENT" : " INTEGER", key, " AUTOINCREMENT");
    return options.start() == 1 ? List.of(sql) : List.of(sql, beginsWith(options.start(), table));
  }

  /**
   * Returns the statements that create the table and a sequence that supplies the identity column's
   * default. The column is declared BIGINT, because SQLite ignores the default of an INTEGER
   * PRIMARY KEY.
   */
  private List<String> withSequence(
      SequenceOptions options, int key, String table, SchemaReader schema) throws SQLException {
    String sequence =
        Words.name(schema.unusedName(table + "_" + words.unquoted(column.begin()) + "_seq"));
    String declaration =
        " BIGINT NOT NULL DEFAULT (nextval(%s))%s"
            .formatted(Words.string(sequence), key < 0 ? " PRIMARY KEY" : "");
    List<String> statements = new ArrayList<>(List.of(rewritten(declaration, key, "")));
    statements.addAll(Sequences.statements(sequence, true, options));
    return statements;
  }

  /**
   * Returns the CREATE TABLE statement without the identity clause.
   *
   * @param newType replaces the column's type
   * @param key the index of the token that ends the primary key declaration, or -1
   * @param behindKey SQL to insert after that token
   */
  private String rewritten(String newType, int key, String behindKey) {
    StringBuilder out = new StringBuilder();
    int written = 0;
    for (int i = 0; i < words.size(); i++) {
      if (i == type.begin()) {
        out.append(newType);
      }
      int end = words.tokens().get(i).end();
      if (!type.contains(i) && !identity.contains(i)) {
        out.append(words.sql(), written, end);
      }
      written = end;
      if (i == key) {
        out.append(behindKey);
      }
    }
    return out.toString();
  }

  private int optionsBegin() {
    for (int i = identity.begin(); i < identity.end(); i++) {
      if (words.isSymbol(i, '(')) {
        return i + 1;
      }
    }
    return identity.end();
  }

  /** Returns the statement that initializes the table's AUTOINCREMENT counter. */
  private static String beginsWith(long start, String table) {
    String name = Words.string(table);
    return "INSERT INTO sqlite_sequence (name, seq) SELECT "
        + name
        + ", "
        + (start - 1)
        + " WHERE NOT EXISTS (SELECT 1 FROM sqlite_sequence WHERE name = "
        + name
        + ")";
  }

  /**
   * Returns the index of the last token that declares this column the primary key, or -1 if the
   * table has no primary key.
   */
  private int keyEnd(List<Words.Range> items) throws UntranslatableException {
    for (Words.Range item : items) {
      int first = words.are(item.begin(), "CONSTRAINT") ? item.begin() + 2 : item.begin();
      boolean ofTable = words.are(first, "PRIMARY", "KEY");
      for (int i = ofTable ? first : item.begin() + 1; i < item.end(); i++) {
        if (words.are(i, "PRIMARY", "KEY")) {
          return ofTable ? keyColumn(i + 2) : ofColumn(item, i + 1);
        }
      }
    }
    return -1;
  }

  private int ofColumn(Words.Range item, int key) throws UntranslatableException {
    if (!item.equals(column)) {
      throw anotherKey();
    }
    return words.are(key + 1, "ASC") ? key + 1 : key;
  }

  private int keyColumn(int open) throws UntranslatableException {
    boolean alone =
        words.close(open) == open + 2
            && SqlNames.same(words.unquoted(open + 1), words.unquoted(column.begin()));
    if (!alone) {
      throw anotherKey();
    }
    return open + 1;
  }

  private static UntranslatableException anotherKey() {
    return new UntranslatableException(
        "an identity column in a table with another primary key; use a sequence as its default");
  }
}
