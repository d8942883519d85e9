package dev.lockstep.sql.ddl.plan;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.Collations;
import dev.lockstep.sql.catalog.TableEditor;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.runtime.error.InvalidStatementException;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.error.UntranslatableException;
import dev.lockstep.sql.runtime.value.Coercion;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.ParameterCoercion.Use;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SourceText;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlToken;
import dev.lockstep.sql.syntax.text.Words;
import dev.lockstep.sql.type.SqlType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Translates {@code ALTER TABLE … ALTER [COLUMN] name [SET DATA] TYPE type [USING expression]}. */
final class ChangedType {
  private final TableDefinition present;
  private final TableModel table;
  private final Definition.Column column;
  private final Catalog catalog;
  private final ColumnTyping typing;

  ChangedType(TableDefinition present, String column, Catalog catalog, ColumnTyping typing)
      throws InvalidStatementException {
    this.present = present;
    this.table = TableModel.of(present.sql());
    this.column = table.column(column);
    this.catalog = catalog;
    this.typing = typing;
  }

  /** Returns the equivalent SQLite statements. */
  List<String> translate(SourceText text, Alteration.SetType set, ExpressionTranslator expressions)
      throws UntranslatableException, SQLException {
    // Besides COLLATE, only words of the type to SQLite get here, such as AUTO_INCREMENT.
    String declaration =
        text.of(
            set.constraints().stream()
                .filter(each -> !(each.rule() instanceof Constraint.Collation))
                .map(Constraint::span)
                .reduce(set.type().span(), Span::through));
    ColumnType type = ColumnType.ofColumn(declaration, true);
    boolean wasRowid = column.name().equals(table.rowidAlias());
    String changed =
        wasRowid && staysRowid(type)
            ? present.sql()
            : withType(
                set.collation() == null
                    ? declaration
                    : declaration
                        + " "
                        + Collations.storedClause(Collations.builtIn(set.collation())));
    if (catalog.convertsValues() && table.rowidAlias() == null) {
      changed = KeyDefault.honoured(TableModel.of(changed));
    }
    boolean shifts =
        followsSessionZone(type) && type.variant() != ColumnType.of(column.type().text()).variant();
    if (shifts) {
      changed = withConvertedDefault(changed);
    }
    boolean isRowid = column.name().equals(TableModel.of(changed).rowidAlias());
    boolean checksTypes = catalog.convertsValues();
    boolean keepsKey = Objects.equals(table.integerKey(), TableModel.of(changed).integerKey());
    if (checksTypes && keepsKey && !shifts && Widening.is(table, column, set)) {
      return present.checkedAndReplacedBy(typing.typed(changed), catalog);
    }
    boolean onlyDeclares =
        changed.equals(present.sql()) || (!checksTypes && keepsKey && keepsValues(type));
    if (set.using() == null && onlyDeclares) {
      return present.checkedAndReplacedBy(changed, catalog);
    }
    typing.checkTypeChange(table, column.name());
    ColumnType stored =
        ColumnType.ofColumn(declaration, !checksTypes || isRowid || table.isStrict());
    String using =
        set.using() == null
            ? null
            : expressions.translate(present.name(), conversion(text, set.using()));
    return rebuild(changed, stored, using, isRowid);
  }

  /**
   * Whether an INTEGER PRIMARY KEY keeps its declaration under a new type. It already has 64 bits,
   * and SQLite generates its values only if the type name is exactly INTEGER.
   */
  private boolean staysRowid(ColumnType type) {
    return type.kind() == ColumnType.Kind.INTEGER
        && (type.equals(ColumnType.INTEGER)
            || table.hasAutoincrement()
            || !catalog.convertsValues());
  }

  private List<String> rebuild(String changed, ColumnType type, String using, boolean isRowid)
      throws UntranslatableException, SQLException {
    List<String> statements = new ArrayList<>();
    String value = Words.name(column.name());
    if (using != null) {
      value = using;
      // Only the first generated statement goes through the statement analyzer. To get the USING
      // expression checked, start with a dummy CREATE TABLE that contains it. The expression goes
      // in WHERE, so that aggregate functions are rejected too.
      String probe = Words.name(catalog.scratchName(present.name() + "_using"));
      statements.add(
          "CREATE TABLE %s AS SELECT 1 FROM %s WHERE %s IS NULL LIMIT 0"
              .formatted(probe, Words.name(present.name()), value));
      statements.add("DROP TABLE " + probe);
    }
    if (type.kind() == ColumnType.Kind.TEXT && catalog.convertsValues()) {
      // Cast to TEXT while the column still has its old type. A stored 1 must become 'true' for a
      // BOOLEAN, but '1.00' for a DECIMAL(10,2).
      value = "CAST(" + value + " AS TEXT)";
    } else if (type.custom() != null || followsSessionZone(type) || hasLongDecimals(type)) {
      value = "CAST(" + value + " AS " + type.sql() + ")";
    }
    value = typing.expression(present.name(), value);
    String converted =
        type.custom() != null
            ? value
            : type.isWide()
                ? Coercion.call(value, type, Use.ASSIGN, present.name() + "." + column.name())
                : "lockstep_as(%s, %s, %s)"
                    .formatted(
                        value,
                        Words.string(type.sql()),
                        Words.string(present.name() + "." + column.name()));
    if (type.kind() == ColumnType.Kind.ANY && hasNumericAffinity(TableModel.of(changed))) {
      converted = keepingTexts(converted);
    }
    TableRebuild rebuild =
        new TableRebuild(present, changed, catalog, typing)
            .convert(column.name(), converted)
            .checkForeignKeysOf(column.name());
    statements.addAll((isRowid ? rebuild.requireKeyValues() : rebuild).statements());
    return statements;
  }

  /** Whether the old or the new values may be long decimals, which only a cast converts. */
  private boolean hasLongDecimals(ColumnType type) {
    return type.isWide()
        || (SqlType.of(type).isNumber() && StoredTypeName.isWide(column.type().text()));
  }

  private boolean followsSessionZone(ColumnType type) {
    return catalog.convertsValues() && SqlType.of(type).isMoment();
  }

  /** Converts the default like the column's values, between instants and local times. */
  private String withConvertedDefault(String changed)
      throws InvalidStatementException, SQLException {
    TableModel model = TableModel.of(changed);
    TableModel.Clause clause = model.clause(TableModel.Kind.DEFAULT, column.name());
    if (clause == null) {
      return changed;
    }
    Expression value = ((Constraint.Default) clause.rule()).value();
    try {
      return new TableEditor(model)
          .withDefault(column.name(), typing.columnDefault(changed, column.name(), changed, value));
    } catch (StatementException e) {
      throw new InvalidStatementException(e.error().sqlState(), e.error().message());
    }
  }

  private boolean hasNumericAffinity(TableModel changed) throws InvalidStatementException {
    String declaration = changed.column(column.name()).type().text();
    return !changed.isStrict() && !SqlNames.upper(declaration).matches("(?s).*(BLOB|CHAR|TEXT).*");
  }

  /**
   * Wraps the SQL expression {@code value} in a check that fails if the new column type would
   * corrupt a string. SQLite treats unknown types, such as JSON or an enum, as numeric, and would
   * store '007' as the number 7.
   */
  private String keepingTexts(String value) {
    String error =
        TableDefinition.error(
            SqlState.DATATYPE_MISMATCH.code(),
            "the new type would turn texts of %s.%s into numbers; use TEXT or a numeric type"
                .formatted(present.name(), column.name()));
    return ("iif(typeof(%1$s) = 'text' AND %1$s = CAST(%1$s AS NUMERIC)"
            + " AND %1$s <> CAST(CAST(%1$s AS INTEGER) AS TEXT), %2$s, %1$s)")
        .formatted(value, error);
  }

  private String withType(String declaration) throws InvalidStatementException, SQLException {
    TableModel plain =
        catalog.convertsValues()
            ? TableModel.of(new TableEditor(table).withoutOrder(column.name()))
            : table;
    String changed = new TableEditor(plain).withType(column.name(), declaration);
    present.checkSyntax(changed, catalog);
    return changed;
  }

  /** Whether the old and the new type store their values alike, as INT and BIGINT do. */
  private boolean keepsValues(ColumnType type) {
    return type.kind() == ColumnType.of(column.type().text()).kind()
        && type.kind() != ColumnType.Kind.DECIMAL
        && type.kind() != ColumnType.Kind.ANY;
  }

  /** Returns the USING expression in parentheses. */
  private String conversion(SourceText text, Expression using) throws UntranslatableException {
    if (table.clause(TableModel.Kind.GENERATED, column.name()) != null) {
      throw new UntranslatableException("USING for a generated column");
    }
    // Use backticks: SQLite would read a misspelled name in double quotes as a string literal.
    String sql = "(" + text.of(using.span()) + ")";
    Words words = catalog.convertsValues() ? new Words(sql, ClientTokens.of(sql)) : Words.of(sql);
    return words.replaceEach(
        i -> words.is(i, SqlToken.Type.QUOTED) ? Words.name(words.unquoted(i)) : null);
  }
}
