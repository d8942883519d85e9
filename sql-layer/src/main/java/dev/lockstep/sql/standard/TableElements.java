package dev.lockstep.sql.standard;

import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.text.SqlNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The columns and constraints of a CREATE TABLE statement, with their places in its text. */
public final class TableElements {
  /** What a clause declares. */
  public enum Kind {
    PRIMARY_KEY,
    UNIQUE,
    FOREIGN_KEY,
    DEFAULT,
    GENERATED,
    OTHER
  }

  /**
   * A column.
   *
   * @param type empty if the column declares no type
   */
  public record Column(String name, Words.Range tokens, Words.Range type) {}

  /**
   * A constraint, default or collation.
   *
   * @param name null if the clause has no name
   * @param columns the column that the clause belongs to, or the columns of a table's key
   */
  public record Clause(Kind kind, String name, Words.Range tokens, List<String> columns) {
    public boolean covers(String column) {
      return columns.stream().anyMatch(each -> SqlNames.same(each, column));
    }
  }

  private final Words words;
  private final int close;
  private final List<Column> columns = new ArrayList<>();
  private final List<Clause> clauses = new ArrayList<>();

  public TableElements(String createTable) {
    words = Words.of(createTable);
    int open = TableDefinition.open(words);
    close = words.close(open);
    for (Words.Range item : words.items(open + 1, close)) {
      int first = item.begin();
      if (words.isOneOf(first, "CONSTRAINT", "PRIMARY", "UNIQUE", "CHECK", "FOREIGN")) {
        readClauses(first, item.end(), null);
      } else {
        int typeEnd = nextClause(first + 1, item.end(), true);
        columns.add(new Column(words.unquoted(first), item, new Words.Range(first + 1, typeEnd)));
        readClauses(typeEnd, item.end(), words.unquoted(first));
      }
    }
  }

  private void readClauses(int first, int limit, String column) {
    for (int begin = first; begin < limit; ) {
      boolean named = words.are(begin, "CONSTRAINT");
      int keyword = named ? begin + 2 : begin;
      // SQLite accepts "CONSTRAINT name" on its own. If another CONSTRAINT follows the name
      // directly, this clause therefore ends there.
      int end =
          words.are(keyword, "CONSTRAINT")
              ? keyword
              : nextClause(keyword + 1, limit, column != null);
      Kind kind = kindAt(keyword);
      List<String> covered =
          column != null ? List.of(column) : kind == Kind.OTHER ? List.of() : keyColumns(keyword);
      clauses.add(
          new Clause(
              kind,
              named ? words.unquoted(begin + 1) : null,
              new Words.Range(begin, end),
              covered));
      begin = end;
    }
  }

  private int nextClause(int from, int limit, boolean inColumn) {
    int at = from;
    while (at < limit && !beginsClause(at, inColumn)) {
      at = words.isSymbol(at, '(') ? words.close(at) + 1 : at + 1;
    }
    return Math.min(at, limit);
  }

  private boolean beginsClause(int at, boolean inColumn) {
    return words.isOneOf(at, "CONSTRAINT", "PRIMARY", "UNIQUE", "CHECK", "FOREIGN", "COLLATE")
        || (inColumn && words.are(at, "REFERENCES"))
        || words.are(at, "NOT", "NULL")
        || words.are(at, "GENERATED", "ALWAYS")
        || (words.isOneOf(at, "NULL", "DEFAULT") && !words.isOneOf(at - 1, "NOT", "SET", "DEFAULT"))
        || (words.are(at, "AS") && !words.are(at - 1, "ALWAYS"));
  }

  private Kind kindAt(int keyword) {
    return switch (SqlNames.upper(words.text(keyword, keyword + 1))) {
      case "PRIMARY" -> Kind.PRIMARY_KEY;
      case "UNIQUE" -> Kind.UNIQUE;
      case "FOREIGN", "REFERENCES" -> Kind.FOREIGN_KEY;
      case "DEFAULT" -> Kind.DEFAULT;
      case "GENERATED", "AS" -> Kind.GENERATED;
      default -> Kind.OTHER;
    };
  }

  private List<String> keyColumns(int keyword) {
    int open = words.are(keyword, "UNIQUE") ? keyword + 1 : keyword + 2;
    List<String> names = new ArrayList<>();
    for (Words.Range item : words.items(open + 1, words.close(open))) {
      int name = item.begin();
      while (words.isSymbol(name, '(')) {
        name++;
      }
      names.add(words.unquoted(name));
    }
    return names;
  }

  public Words words() {
    return words;
  }

  Column column(String name) throws InvalidStatementException {
    return columns.stream()
        .filter(column -> SqlNames.same(column.name(), name))
        .findFirst()
        .orElseThrow(
            () ->
                new InvalidStatementException(
                    SqlState.UNDEFINED_COLUMN.code(), "no such column: " + name));
  }

  public List<Clause> clauses() {
    return clauses;
  }

  public List<Clause> clauses(Kind kind) {
    return clauses.stream().filter(clause -> clause.kind() == kind).toList();
  }

  /**
   * Returns the column's last clause of the given kind, such as its DEFAULT or a key that includes
   * the column, or null if there is none.
   */
  public Clause clause(Kind kind, String column) {
    return clauses(kind).stream()
        .filter(clause -> clause.covers(column))
        .reduce((earlier, later) -> later)
        .orElse(null);
  }

  /** Returns the collation of each column that declares one, keyed by lower-case column name. */
  public Map<String, String> collations() {
    Map<String, String> collations = new HashMap<>();
    for (Clause clause : clauses) {
      int last = clause.tokens().end() - 1;
      if (words.are(last - 1, "COLLATE")) {
        collations.put(SqlNames.lower(clause.columns().get(0)), words.unquoted(last));
      }
    }
    return collations;
  }

  /** Returns the name of the table. */
  public String name() {
    return words.unquoted(TableDefinition.open(words) - 1);
  }

  public List<Column> columns() {
    return columns;
  }

  public boolean isStrict() {
    return words.contains(new Words.Range(close, words.size()), "STRICT");
  }

  boolean hasRowid() {
    return !words.contains(new Words.Range(close, words.size()), "WITHOUT");
  }

  boolean hasAutoincrement() {
    return words.contains(new Words.Range(0, close), "AUTOINCREMENT");
  }

  /**
   * Returns the column that is an alias of the rowid, or null
   * (sqlite.org/lang_createtable.html#rowid).
   */
  public String rowidAlias() {
    return hasRowid() ? integerKey() : null;
  }

  /**
   * Returns the INTEGER PRIMARY KEY column, or null. It decides how the table is stored even
   * without a rowid, because SQLite then numbers the table's indexes differently.
   */
  String integerKey() {
    List<Clause> keys = clauses(Kind.PRIMARY_KEY);
    if (keys.isEmpty() || keys.get(0).columns().size() != 1) {
      return null;
    }
    Column key =
        columns.stream()
            .filter(column -> keys.get(0).covers(column.name()))
            .findFirst()
            .orElseThrow();
    boolean isInteger =
        key.type().size() == 1 && SqlNames.same("INTEGER", words.unquoted(key.type().begin()));
    return isInteger && !words.contains(key.tokens(), "PRIMARY", "KEY", "DESC") ? key.name() : null;
  }

  /**
   * Returns the first of rowid, _rowid_ and oid that is not a column's name. Returns null if there
   * is none, or the table has no rowid.
   */
  String rowidName() {
    return Stream.of("rowid", "_rowid_", "oid")
        .filter(
            name ->
                hasRowid()
                    && columns.stream().noneMatch(column -> SqlNames.same(column.name(), name)))
        .findFirst()
        .orElse(null);
  }

  /** Returns the CREATE TABLE statement with a column definition appended. */
  public String withColumn(String definition) {
    int end = columns.get(columns.size() - 1).tokens().end();
    return withInserted(end, ", " + definition);
  }

  /** Inserts a text ahead of the token at {@code index}, but after a column's stored comment. */
  String withInserted(int index, String text) {
    String sql = words.sql();
    int at = CommentOn.endOfComment(sql, words.tokens().get(index - 1).end());
    return sql.substring(0, at)
        + text
        + (Character.isLetter(sql.charAt(at)) ? " " : "")
        + sql.substring(at);
  }

  /** Returns the CREATE TABLE statement with the given clause removed. */
  String without(Clause clause) {
    int begin = clause.tokens().begin();
    int end = clause.tokens().end();
    boolean wholeItem =
        words.isSymbol(begin - 1, ',') && (end == close || words.isSymbol(end, ','));
    return words.replace(new Words.Range(wholeItem ? begin - 1 : begin, end), "");
  }
}
