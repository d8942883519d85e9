package dev.lockstep.sql.ddl.mode;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.ddl.plan.NotValid;
import dev.lockstep.sql.ddl.type.DomainSql;
import dev.lockstep.sql.pipeline.standard.StandardTranslator;
import dev.lockstep.sql.pipeline.standard.TranslatedExpression;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.runtime.value.TypeCheck;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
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
  private final TableExpressions expressions;
  private final CatalogTable catalogTable;

  /** The CREATE TABLE statement with the edits so far, addressed by their original offsets. */
  private final EditedText edited;

  private final List<String> changedChecks = new ArrayList<>();
  private final List<String> changedGeneratedColumns = new ArrayList<>();

  /** Rewrites a stored definition, or one that was derived from a stored one. */
  static TypedTable ofStored(String createTable, StandardTranslator translator)
      throws StatementException, SQLException {
    TableModel table = TableModel.parse(createTable, Dialect.SQLITE);
    return new TypedTable(table, TableExpressions.stored(table, translator));
  }

  /**
   * Rewrites the columns and constraints of a statement, which are among those of the expressions'
   * table.
   */
  TypedTable(TableModel table, TableExpressions expressions)
      throws StatementException, SQLException {
    this.table = table;
    this.text = table.source();
    this.name = table.name();
    this.expressions = expressions;
    this.edited = new EditedText(table.sql());
    this.catalogTable = expressions.table();
    // Leave the table of a sequence unchanged: it is recognised by the exact SQL of its columns.
    if (!SequenceUpdate.isSequence(table.sql())) {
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
      translateCheck(check.condition().span(), !NotValid.isMarked(text.of(clause.span())));
    } else if (clause.rule() instanceof Constraint.Default given) {
      edited.replace(
          given.value().span(),
          expressions.columnDefault(text.sql(), given.value(), clause.columns().get(0)));
    } else if (clause.rule() instanceof Constraint.Generated generated) {
      rewriteGenerated(generated.value().span(), generated.stored(), clause.columns().get(0));
    }
  }

  private void translateCheck(Span condition, boolean isValid)
      throws StatementException, SQLException {
    String rewritten = expressions.condition(text.sql(), condition);
    if (isValid && !isSameExpression(rewritten, edited.original(condition))) {
      changedChecks.add(rewritten);
    }
    edited.replace(condition, rewritten);
  }

  private void rewriteGenerated(Span expression, boolean stored, String column)
      throws StatementException, SQLException {
    String original = edited.original(expression);
    TranslatedExpression unconverted = expressions.value(text.sql(), expression, null);
    TranslatedExpression value = expressions.value(text.sql(), expression, column);
    if (!stored && value.callsNodeFunctions() && !readsWideColumn(original)) {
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

  /** Only Lockstep's functions can compute with a long decimal. */
  private boolean readsWideColumn(String expression) {
    return withPlainNames(Words.of(expression)).stream()
        .map(catalogTable::column)
        .anyMatch(column -> column != null && StoredTypeName.isWide(column.declaration()));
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
