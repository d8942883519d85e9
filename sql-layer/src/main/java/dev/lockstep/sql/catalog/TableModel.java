package dev.lockstep.sql.catalog;

import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Definition.Column;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The columns and constraints of a CREATE TABLE statement, with their places in its text. */
public final class TableModel {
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
   * A constraint, default or collation.
   *
   * @param name null if the clause has no name
   * @param columns the column that the clause belongs to, or the columns of a table's key
   */
  public record Clause(Constraint.Rule rule, String name, Span span, List<String> columns) {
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

    /** Returns a column's 1-based position among the {@code columns}, or 0. */
    public int position(String column) {
      return columns.stream().map(SqlNames::lower).toList().indexOf(SqlNames.lower(column)) + 1;
    }

    public boolean covers(String column) {
      return columns.stream().anyMatch(each -> SqlNames.same(each, column));
    }
  }

  private final SourceText text;
  private final Definition.CreateTable tree;
  private final List<Clause> clauses = new ArrayList<>();

  public TableModel(SourceText text, Definition.CreateTable tree) {
    this.text = text;
    this.tree = tree;
    for (Column column : tree.columns()) {
      column.constraints().forEach(constraint -> add(constraint, List.of(column.name())));
    }
    tree.constraints().forEach(constraint -> add(constraint, keyColumns(constraint.rule())));
  }

  /** Reads a definition that SQLite has accepted. */
  public static TableModel of(String createTable) {
    return of(createTable, SqlParser.tryParse(createTable));
  }

  private static TableModel of(String createTable, StatementTree statement) {
    if (!(statement instanceof Definition.CreateTable table)) {
      throw new IllegalArgumentException("not the definition of a table: " + createTable);
    }
    return new TableModel(new SourceText(createTable), table);
  }

  /** Reads a definition that may have a syntax error. */
  public static TableModel parse(String createTable, Dialect dialect) throws StatementException {
    return of(createTable, new SqlParser(createTable, dialect).parseStatement());
  }

  private void add(Constraint constraint, List<String> covered) {
    clauses.add(new Clause(constraint.rule(), constraint.name(), constraint.span(), covered));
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

  public String sql() {
    return text.sql();
  }

  public Definition.CreateTable tree() {
    return tree;
  }

  public SourceText source() {
    return text;
  }

  public String text(Span span) {
    return text.of(span);
  }

  /** Returns the span of a clause without its {@code CONSTRAINT name}. */
  public Span ruleSpan(Clause clause) {
    return clause.name() == null
        ? clause.span()
        : text.token(clause.span(), 2).through(clause.span());
  }

  public Column column(String name) throws InvalidStatementException {
    return columns().stream()
        .filter(column -> SqlNames.same(column.name(), name))
        .findFirst()
        .orElseThrow(() ->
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

  /** Returns the clause by which a column sorts unlike the database's other texts, or null. */
  public Clause orderOf(String column) {
    for (Clause clause : clauses()) {
      if (clause.rule() instanceof Constraint.Collation collation
          && clause.covers(column)
          && !Collations.isOfSqlite(collation.name())) {
        return clause;
      }
    }
    return null;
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
    return tree.columns();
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
        columns().stream()
            .filter(column -> keys.get(0).covers(column.name()))
            .findFirst()
            .orElse(null);
    boolean isInteger = key != null && SqlNames.same("INTEGER", text.unquoted(key.type().span()));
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
        .filter(name ->
            hasRowid()
                && columns().stream().noneMatch(column -> SqlNames.same(column.name(), name)))
        .findFirst()
        .orElse(null);
  }

  /** Whether an expression of a table or index reads the column. */
  public static boolean reads(Expression expression, String column) {
    return expression.contains(
        node -> node.form() == Form.COLUMN && SqlNames.same(column, node.name()));
  }

  /** Whether the column is declared NOT NULL. */
  public boolean isNotNull(String column) {
    return clauses.stream().anyMatch(clause -> clause.isNotNull() && clause.covers(column));
  }

  /** Returns the first clause that declares this name, or null. */
  public Clause constraint(String name) {
    return clauses.stream()
        .filter(clause -> SqlNames.same(name, clause.name()))
        .findFirst()
        .orElse(null);
  }

  /** Returns the first key without a declared name that goes by this name, or null. */
  public Clause unnamedKey(String name) {
    return clauses.stream()
        .filter(clause -> clause.name() == null)
        .filter(clause -> impliedNames(clause).anyMatch(implied -> SqlNames.same(name, implied)))
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns the names by which a user may refer to an unnamed key constraint. These are the names
   * that PostgreSQL and the JDBC driver's metadata generate, such as {@code orders_pkey} and {@code
   * PK_orders}.
   */
  public Stream<String> impliedNames(Clause key) {
    String name = name();
    String withColumns = name + "_" + String.join("_", key.columns());
    List<Clause> foreignKeys = clauses(Kind.FOREIGN_KEY);
    return switch (key.kind()) {
      case PRIMARY_KEY -> Stream.of(name + "_pkey", "PK_" + name);
      case UNIQUE -> Stream.of(withColumns + "_key");
      case FOREIGN_KEY ->
          Stream.of(
              withColumns + "_fkey",
              "FK_" + name + "_" + (foreignKeys.size() - 1 - foreignKeys.indexOf(key)));
      case DEFAULT, GENERATED, OTHER -> Stream.empty();
    };
  }
}
