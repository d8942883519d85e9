package dev.lockstep.sql.ddl.mode;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.ddl.plan.ColumnDefaults;
import dev.lockstep.sql.pipeline.standard.StandardTranslator;
import dev.lockstep.sql.pipeline.standard.TranslatedExpression;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.EditedText;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.Site.Destination;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Binds and lowers checks, defaults and generated values against the columns of a table. */
final class TableExpressions {

  private final CatalogTable table;
  private final Dialect dialect;
  private final StandardTranslator translator;

  private TableExpressions(TableModel scope, Dialect dialect, StandardTranslator translator) {
    this.table = catalogTable(scope);
    this.dialect = dialect;
    this.translator = translator;
  }

  /** For expressions as users write them. The scope is in SQLite's dialect. */
  static TableExpressions written(TableModel scope, StandardTranslator translator) {
    return new TableExpressions(scope, Dialect.EXTENDED, translator);
  }

  /** For the expressions that the table has stored, which may be lowered already. */
  static TableExpressions stored(TableModel table, StandardTranslator translator) {
    return new TableExpressions(table, Dialect.UNAMBIGUOUS_SQLITE, translator);
  }

  CatalogTable table() {
    return table;
  }

  private static CatalogTable catalogTable(TableModel table) {
    String rowid = table.rowidAlias();
    boolean strict = table.isStrict();
    List<CatalogTable.Column> columns = new ArrayList<>();
    for (Definition.Column column : table.columns()) {
      String declaration = table.source().unquoted(column.type().span());
      TableModel.Clause key = table.clause(TableModel.Kind.PRIMARY_KEY, column.name());
      TableModel.Clause given = table.clause(TableModel.Kind.DEFAULT, column.name());
      boolean isRowid = column.name().equals(rowid);
      ColumnType known = ColumnType.ofColumn(declaration, isRowid || strict);
      columns.add(
          new CatalogTable.Column(
              column.name(),
              known.equals(ColumnType.ANY) ? declaration : known.storedName(),
              key != null,
              isRowid,
              false,
              table.clause(TableModel.Kind.GENERATED, column.name()) != null,
              key == null ? 0 : key.position(column.name()),
              given == null
                  ? null
                  : defaultText(table.sql(), ((Constraint.Default) given.rule()).value())));
    }
    return new CatalogTable(
        table.name(), columns, null, table.sql(), table.tree(), strict, !table.hasRowid(), false);
  }

  /** Lowers the condition that is a part of this statement. */
  String condition(String sql, Span part) throws StatementException, SQLException {
    try {
      return translator.translateCheck(part.in(sql), dialect, table).sql();
    } catch (StatementException e) {
      throw e.within(part);
    }
  }

  /** Lowers a part of this statement, and converts its value for the column unless that is null. */
  TranslatedExpression value(String sql, Span part, String column)
      throws StatementException, SQLException {
    try {
      return translator.translateExpression(
          part.in(sql), dialect, Destination.TABLE, table, column);
    } catch (StatementException e) {
      throw e.within(part);
    }
  }

  /** Returns what stands after DEFAULT in place of a node of this statement. */
  String columnDefault(String sql, Expression given, String column)
      throws StatementException, SQLException {
    String written = given.span().in(sql);
    boolean isFunction = dialect == Dialect.EXTENDED && ColumnDefaults.isBareFunction(written);
    String original = isFunction ? asCall(written) : defaultText(sql, given);
    String value;
    try {
      value = lowerDefault(original, column);
    } catch (StatementException e) {
      throw e.tracedBack(original, written).within(given.span());
    }
    if (given.form() == Form.GROUP) {
      EditedText edited = new EditedText(sql);
      edited.replace(given.operand(0).span(), value);
      return edited.current(given.span());
    }
    // A call such as now() may become a keyword.
    boolean isComputed =
        (ColumnDefaults.needsParentheses(given)
                && !(given.form() == Form.CALL && given.operands().isEmpty()))
            || (isFunction && original.endsWith(")"));
    boolean isLiteral = value.equals(original) && !ColumnDefaults.needsParentheses(given);
    return isLiteral || (!isComputed && Words.of(value).size() == 1) ? value : "(" + value + ")";
  }

  /**
   * SQLite looks up a default's functions only when a row needs it, so released schemas may call
   * unknown ones.
   */
  private String lowerDefault(String value, String column) throws StatementException, SQLException {
    try {
      return translator
          .translateExpression(value, dialect, Destination.DEFAULT, table, column)
          .sql();
    } catch (StatementException e) {
      if (e.error().message().startsWith("no such function")
          && SqlParser.tryParse("SELECT (" + value + ")") != null) {
        return value;
      }
      throw e;
    }
  }

  /** The column's type converts the clock, so LOCALTIMESTAMP needs no cast. */
  private static String asCall(String function) {
    return switch (SqlNames.lower(function)) {
      case "localtimestamp" -> "CURRENT_TIMESTAMP";
      case "localtime" -> "CURRENT_TIME";
      case "current_schema" -> "current_schema()";
      case "user" -> "current_user";
      default -> function;
    };
  }

  /** Returns a default as an expression. SQLite treats a name after DEFAULT as a string. */
  private static String defaultText(String sql, Expression given) {
    if (isNeedlessCast(given.ungrouped())) {
      return given.ungrouped().operand(0).ungrouped().span().in(sql);
    }
    String written = (given.form() == Form.GROUP ? given.operand(0) : given).span().in(sql);
    boolean isName =
        given.form() == Form.COLUMN && !Set.of("TRUE", "FALSE").contains(SqlNames.upper(written));
    return isName ? Words.string(given.name()) : written;
  }

  /** Without such a cast, the default is a literal, which a new column can have without a copy. */
  private static boolean isNeedlessCast(Expression value) {
    boolean isCast = value.form() == Form.CAST || value.form() == Form.POSTFIX_CAST;
    Form operand = isCast ? value.operand(0).ungrouped().form() : null;
    return operand == Form.NULL
        || (operand == Form.NUMBER && SqlNames.same("numeric", value.name()));
  }
}
