package dev.lockstep.sql.ddl.mode;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.catalog.TableModel.Kind;
import dev.lockstep.sql.ddl.plan.NotValid;
import dev.lockstep.sql.ddl.type.DomainSql;
import dev.lockstep.sql.error.Refusal;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.lower.RewrittenExpression;
import dev.lockstep.sql.lower.StatementRewriter;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.TypeCheck;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.text.SourceText;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Rewrites a CREATE TABLE statement into the form that the standard mode stores. Typed columns get
 * a {@link TypeCheck}, key columns become NOT NULL, and defaults, checks and generated columns are
 * rewritten. An already rewritten statement may be rewritten again, for example after a column's
 * type has changed.
 */
final class TypedTable {
  private final String name;
  private final TableModel table;
  private final SourceText text;
  private final StatementRewriter rewriter;
  private final CatalogTable catalogTable;

  /** The CREATE TABLE statement with the edits so far, addressed by their original offsets. */
  private final EditedText edited;

  private final List<String> changedChecks = new ArrayList<>();
  private final List<String> changedGeneratedColumns = new ArrayList<>();

  /**
   * Parses and rewrites a CREATE TABLE statement.
   *
   * @param createTable a statement that SQLite accepts, with a list of columns
   */
  TypedTable(String createTable, StatementRewriter rewriter)
      throws StatementException, SQLException {
    this.table = TableModel.parse(createTable, Dialect.SQLITE);
    this.text = table.source();
    this.name = table.name();
    this.rewriter = rewriter;
    this.edited = new EditedText(createTable);
    this.catalogTable = catalogTable();
    // Leave the table of a sequence unchanged: it is recognised by the exact SQL of its columns.
    if (!SequenceUpdate.isSequence(createTable)) {
      for (TableModel.Clause clause : table.clauses()) {
        rewrite(clause);
      }
      table.columns().forEach(this::constrain);
    }
  }

  String sql() {
    return edited.current();
  }

  List<CatalogTable.Column> columns() {
    return catalogTable.columns();
  }

  /**
   * Returns the new conditions of the CHECK constraints that had to be rewritten for the standard
   * mode.
   */
  List<String> changedChecks() {
    return changedChecks;
  }

  List<String> changedGeneratedColumns() {
    return changedGeneratedColumns;
  }

  private CatalogTable catalogTable() {
    String rowid = table.rowidAlias();
    boolean strict = table.isStrict();
    List<CatalogTable.Column> columns = new ArrayList<>();
    for (Definition.Column column : table.columns()) {
      String declaration = text.unquoted(column.type().span());
      TableModel.Clause key = table.clause(Kind.PRIMARY_KEY, column.name());
      TableModel.Clause given = table.clause(Kind.DEFAULT, column.name());
      boolean isRowid = column.name().equals(rowid);
      ColumnType known = ColumnType.ofColumn(declaration, isRowid || strict);
      columns.add(
          new CatalogTable.Column(
              column.name(),
              known.equals(ColumnType.ANY) ? declaration : known.sql(),
              key != null,
              isRowid,
              false,
              table.clause(Kind.GENERATED, column.name()) != null,
              key == null ? 0 : key.position(column.name()),
              given == null ? null : defaultText(((Constraint.Default) given.rule()).value())));
    }
    return new CatalogTable(name, columns, null, text.sql(), strict, false);
  }

  /**
   * Adds a CHECK constraint that enforces the column's type, and NOT NULL if it is a key column.
   * Both are inserted directly after the type. If they followed a named constraint, SQLite would
   * give them its name too.
   */
  private void constrain(Definition.Column column) {
    CatalogTable.Column facts = catalogTable.column(column.name());
    if (facts.rowid()) {
      return;
    }
    String check = TypeCheck.constraint(column.name(), ColumnType.of(facts.declaration()));
    boolean lacksNotNull = facts.notNull() && !table.isNotNull(column.name());
    Span last = text.lastToken(column.span().through(column.type().span()));
    edited.replace(
        last,
        edited.original(last)
            + (check == null ? "" : " " + check)
            + (lacksNotNull ? " NOT NULL" : ""));
  }

  private void rewrite(TableModel.Clause clause) throws StatementException, SQLException {
    if (TypeCheck.isTypeCheck(text.of(clause.span()))
        && !DomainSql.isCheck(text.of(clause.span()))) {
      edited.replace(text.withLeadingSpace(clause.span()), "");
    } else if (clause.rule() instanceof Constraint.Check check) {
      rewriteCheck(check.condition().span(), !NotValid.isMarked(text.of(clause.span())));
    } else if (clause.rule() instanceof Constraint.Default given) {
      rewriteDefault(given.value(), clause.columns().get(0));
    } else if (clause.rule() instanceof Constraint.Generated generated) {
      rewriteGenerated(generated.value().span(), generated.stored(), clause.columns().get(0));
    }
  }

  private void rewriteCheck(Span condition, boolean isValid)
      throws StatementException, SQLException {
    String rewritten = condition(edited.original(condition));
    if (isValid && !isSameExpression(rewritten, edited.original(condition))) {
      changedChecks.add(rewritten);
    }
    edited.replace(condition, rewritten);
  }

  /** Rewrites the condition of one of this table's CHECK constraints for the standard mode. */
  String condition(String original) throws StatementException, SQLException {
    return rewriter.rewriteCheck(original, catalogTable).sql();
  }

  private void rewriteDefault(Expression given, String column)
      throws StatementException, SQLException {
    boolean parenthesized = given.form() == Form.GROUP;
    Span span = (parenthesized ? given.operand(0) : given).span();
    String original = defaultText(given);
    String value = rewriter.rewriteExpression(original, catalogTable, column).sql();
    boolean standsAlone = parenthesized || value.equals(original) || Words.of(value).size() == 1;
    edited.replace(span, standsAlone ? value : "(" + value + ")");
  }

  /** Returns a default as an expression. SQLite treats a name after DEFAULT as a string. */
  private String defaultText(Expression given) {
    if (isNeedlessCast(given.ungrouped())) {
      return text.of(given.ungrouped().operand(0).ungrouped().span());
    }
    String written = text.of((given.form() == Form.GROUP ? given.operand(0) : given).span());
    boolean isName =
        given.form() == Form.COLUMN && !Set.of("TRUE", "FALSE").contains(SqlNames.upper(written));
    return isName ? Words.string(given.name()) : written;
  }

  /** Without such a cast, the default is a literal, which a new column can have without a copy. */
  private static boolean isNeedlessCast(Expression value) {
    Form operand = value.form() == Form.CAST ? value.operand(0).ungrouped().form() : null;
    return operand == Form.NULL
        || (operand == Form.NUMBER && SqlNames.same("numeric", value.name()));
  }

  private void rewriteGenerated(Span expression, boolean stored, String column)
      throws StatementException, SQLException {
    String original = edited.original(expression);
    RewrittenExpression unconverted = rewriter.rewriteExpression(original, catalogTable, null);
    RewrittenExpression value = rewriter.rewriteExpression(original, catalogTable, column);
    if (!stored && value.callsNodeFunctions()) {
      if (unconverted.callsNodeFunctions()) {
        throw Refusal.unsupported(
            "in the standard mode, the generated column "
                + name
                + "."
                + column
                + " needs a function that only Lockstep has, so other programs could not read the"
                + " table; declare it STORED");
      }
      // Converting the value to the column's type would need Lockstep's own SQL functions. A
      // VIRTUAL column must not call them, because other programs that read the file lack them.
      // Skip the conversion; the column's CHECK still rejects values that do not fit.
      value = unconverted;
    }
    if (!isSameExpression(unconverted.sql(), original)) {
      changedGeneratedColumns.add(column);
    }
    edited.replace(expression, value.sql());
  }

  /** Whether two SQL expressions have the same tokens, ignoring the quotes around identifiers. */
  static boolean isSameExpression(String one, String other) {
    return withPlainNames(Words.of(one)).equals(withPlainNames(Words.of(other)));
  }

  private static List<String> withPlainNames(Words text) {
    return IntStream.range(0, text.size())
        .mapToObj(i -> text.tokens().get(i).isName() ? text.unquoted(i) : text.text(i, i + 1))
        .toList();
  }
}
