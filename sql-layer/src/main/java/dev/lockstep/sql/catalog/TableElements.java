package dev.lockstep.sql.catalog;

import dev.lockstep.sql.error.InvalidStatementException;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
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
  public record Clause(
      Constraint.Rule rule, String name, Words.Range tokens, List<String> columns) {
    public Kind kind() {
      if (rule instanceof Constraint.PrimaryKey) {
        return Kind.PRIMARY_KEY;
      } else if (rule instanceof Constraint.Unique) {
        return Kind.UNIQUE;
      } else if (rule instanceof Constraint.ForeignKey) {
        return Kind.FOREIGN_KEY;
      } else if (rule instanceof Constraint.Default) {
        return Kind.DEFAULT;
      }
      return rule instanceof Constraint.Generated ? Kind.GENERATED : Kind.OTHER;
    }

    public boolean isNotNull() {
      return rule instanceof Constraint.Nullable nullable && !nullable.allowed();
    }

    public boolean covers(String column) {
      return columns.stream().anyMatch(each -> SqlNames.same(each, column));
    }
  }

  private final Words words;
  private final Definition.CreateTable tree;
  private final List<Column> columns = new ArrayList<>();
  private final List<Clause> clauses = new ArrayList<>();

  /** Reads a definition that SQLite has accepted. */
  public TableElements(String createTable) {
    this(createTable, SqlParser.tryParse(createTable));
  }

  /** Reads a definition that SQLite has not checked. */
  public static TableElements parse(String createTable) throws StatementException {
    return new TableElements(
        createTable, new SqlParser(createTable, Dialect.SQLITE).parseStatement());
  }

  private TableElements(String createTable, StatementTree statement) {
    if (!(statement instanceof Definition.CreateTable parsed)) {
      throw new IllegalArgumentException("not the definition of a table: " + createTable);
    }
    tree = parsed;
    words = Words.of(createTable);
    for (Definition.Column column : tree.columns()) {
      columns.add(
          new Column(column.name(), words.range(column.span()), words.range(column.type().span())));
      column.constraints().forEach(constraint -> add(constraint, List.of(column.name())));
    }
    tree.constraints().forEach(constraint -> add(constraint, keyColumns(constraint.rule())));
  }

  private void add(Constraint constraint, List<String> covered) {
    clauses.add(
        new Clause(constraint.rule(), constraint.name(), words.range(constraint.span()), covered));
  }

  private static List<String> keyColumns(Constraint.Rule rule) {
    if (rule instanceof Constraint.PrimaryKey key) {
      return namesOf(key.sortKeys());
    } else if (rule instanceof Constraint.Unique key) {
      return namesOf(key.sortKeys());
    }
    return rule instanceof Constraint.ForeignKey key ? key.columns() : List.of();
  }

  private static List<String> namesOf(List<Expression> sortKeys) {
    return sortKeys.stream().map(key -> key.operand(0).bare().name()).toList();
  }

  public Words words() {
    return words;
  }

  public Column column(String name) throws InvalidStatementException {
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
      if (clause.rule() instanceof Constraint.Collation collation) {
        collations.put(SqlNames.lower(clause.columns().get(0)), collation.name());
      }
    }
    return collations;
  }

  /** Returns the name of the table. */
  public String name() {
    return tree.head().name().name();
  }

  public List<Column> columns() {
    return columns;
  }

  public boolean isStrict() {
    return tree.strict();
  }

  public boolean hasRowid() {
    return !tree.withoutRowid();
  }

  public boolean hasAutoincrement() {
    return clauses.stream()
        .anyMatch(
            clause -> clause.rule() instanceof Constraint.PrimaryKey key && key.autoincrement());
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
  public String integerKey() {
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
    return isInteger && !((Constraint.PrimaryKey) keys.get(0).rule()).descending()
        ? key.name()
        : null;
  }

  /**
   * Returns the first of rowid, _rowid_ and oid that is not a column's name. Returns null if there
   * is none, or the table has no rowid.
   */
  public String rowidName() {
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
  public String withInserted(int index, String text) {
    String sql = words.sql();
    int at = TableEditor.endOfComment(sql, words.tokens().get(index - 1).end());
    return sql.substring(0, at)
        + text
        + (Character.isLetter(sql.charAt(at)) ? " " : "")
        + sql.substring(at);
  }

  /** Returns the CREATE TABLE statement with the given clause removed. */
  public String without(Clause clause) {
    int begin = clause.tokens().begin();
    int end = clause.tokens().end();
    for (Clause next : clauses) {
      // The DEFERRABLE of "UNIQUE DEFERRABLE" goes with its key.
      if (next.tokens().begin() == end
          && next.name() == null
          && next.rule() instanceof Constraint.Deferral) {
        end = next.tokens().end();
      }
    }
    boolean wholeItem =
        words.isSymbol(begin - 1, ',') && (words.isSymbol(end, ')') || words.isSymbol(end, ','));
    return words.replace(new Words.Range(wholeItem ? begin - 1 : begin, end), "");
  }
}
