package dev.lockstep.sql.translate.ddl;

import dev.lockstep.sql.catalog.SchemaReader;
import dev.lockstep.sql.catalog.TableElements;
import dev.lockstep.sql.error.InvalidStatementException;
import dev.lockstep.sql.error.SqlState;
import dev.lockstep.sql.error.UntranslatableException;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlToken;
import dev.lockstep.sql.text.Words;
import dev.lockstep.sql.translate.query.QueryTranslation;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Translates {@code ALTER TABLE … ALTER [COLUMN] name [SET DATA] TYPE type [USING expression]}. */
final class ChangedType {
  private final TableDefinition present;
  private final TableElements table;
  private final TableElements.Column column;
  private final SchemaReader schema;

  private ChangedType(String tableName, String columnName, SchemaReader schema)
      throws InvalidStatementException, SQLException {
    this.present = schema.requireDefinition(tableName);
    this.table = new TableElements(present.sql());
    this.column = table.column(columnName);
    this.schema = schema;
  }

  /** Returns the equivalent SQLite statements, or null if the statement does not change a type. */
  static List<String> translate(Words words, SchemaReader schema)
      throws UntranslatableException, SQLException {
    int alter = words.afterName(2);
    int name = words.are(alter + 1, "COLUMN") ? alter + 2 : alter + 1;
    int type = words.are(name + 1, "SET", "DATA") ? name + 4 : name + 2;
    if (!words.are(1, "TABLE") || !words.are(alter, "ALTER") || !words.are(type - 1, "TYPE")) {
      return null;
    }
    int using = type;
    while (using < words.size() && !words.are(using, "USING")) {
      using++;
    }
    if (using == type || using == words.size() - 1) {
      return null;
    }
    return new ChangedType(words.unquoted(alter - 1), words.unquoted(name), schema)
        .statements(words.text(type, using), words.text(using + 1, words.size()));
  }

  private List<String> statements(String declaration, String using)
      throws UntranslatableException, SQLException {
    ColumnType type = ColumnType.ofColumn(declaration, true);
    boolean wasRowid = column.name().equals(table.rowidAlias());
    // When an INTEGER PRIMARY KEY is changed to another integer type, keep its declaration. It
    // already has 64 bits, and SQLite generates its values only if the type name is exactly
    // INTEGER.
    String changed =
        wasRowid && type.kind() == ColumnType.Kind.INTEGER ? present.sql() : withType(declaration);
    boolean isRowid = column.name().equals(new TableElements(changed).rowidAlias());
    boolean checksTypes = schema.convertsValues();
    boolean onlyDeclares =
        changed.equals(present.sql())
            || (!checksTypes
                && Objects.equals(table.integerKey(), new TableElements(changed).integerKey())
                && keepsValues(type));
    if (using.isEmpty() && onlyDeclares) {
      return present.checkedAndReplacedBy(changed, schema);
    }
    schema.typing().checkTypeChange(table, column.name());
    ColumnType stored =
        ColumnType.ofColumn(declaration, !checksTypes || isRowid || table.isStrict());
    return rebuild(changed, stored, using, isRowid);
  }

  private List<String> rebuild(String changed, ColumnType type, String using, boolean isRowid)
      throws UntranslatableException, SQLException {
    List<String> statements = new ArrayList<>();
    String value = Words.name(column.name());
    if (!using.isEmpty()) {
      value = expression(using);
      // Only the first generated statement goes through the statement analyzer. To get the USING
      // expression checked, start with a dummy CREATE TABLE that contains it. The expression goes
      // in WHERE, so that aggregate functions are rejected too.
      String probe = Words.name(schema.scratchName(present.name() + "_using"));
      statements.add(
          "CREATE TABLE %s AS SELECT 1 FROM %s WHERE %s IS NULL LIMIT 0"
              .formatted(probe, Words.name(present.name()), value));
      statements.add("DROP TABLE " + probe);
    }
    if (type.kind() == ColumnType.Kind.TEXT && schema.convertsValues()) {
      // Cast to TEXT while the column still has its old type. A stored 1 must become 'true' for a
      // BOOLEAN, but '1.00' for a DECIMAL(10,2).
      value = "CAST(" + value + " AS TEXT)";
    }
    value = schema.typing().expression(present.name(), value);
    String converted =
        "lockstep_as(%s, %s, %s)"
            .formatted(
                value,
                Words.string(type.sql()),
                Words.string(present.name() + "." + column.name()));
    if (type.kind() == ColumnType.Kind.ANY && hasNumericAffinity(new TableElements(changed))) {
      converted = keepingTexts(converted);
    }
    TableRebuild rebuild =
        new TableRebuild(present, changed, schema)
            .convert(column.name(), converted)
            .checkForeignKeysOf(column.name());
    statements.addAll((isRowid ? rebuild.requireKeyValues() : rebuild).statements());
    return statements;
  }

  private boolean hasNumericAffinity(TableElements changed) throws InvalidStatementException {
    String declaration = changed.words().text(changed.column(column.name()).type());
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

  private String withType(String declaration) throws UntranslatableException, SQLException {
    String changed =
        column.type().size() == 0
            ? table.withInserted(column.type().begin(), " " + declaration)
            : table.words().replace(column.type(), declaration);
    present.checkSyntax(changed, schema);
    if (new TableElements(changed).column(column.name()).type().size()
        != Words.of(declaration).size()) {
      throw new UntranslatableException(
          "more than a type after TYPE; use SET NOT NULL, SET DEFAULT or ADD CONSTRAINT");
    }
    return changed;
  }

  /** Whether the old and the new type store their values alike, as INT and BIGINT do. */
  private boolean keepsValues(ColumnType type) {
    return type.kind() == ColumnType.of(table.words().text(column.type())).kind()
        && type.kind() != ColumnType.Kind.DECIMAL
        && type.kind() != ColumnType.Kind.ANY;
  }

  /** Translates the USING expression to SQLite's dialect. */
  private String expression(String using) throws UntranslatableException, SQLException {
    Words words = Words.of("(" + using + ")");
    if (words.close(0) != words.size() - 1
        || words.contains(new Words.Range(0, words.size()), "SELECT")) {
      throw new UntranslatableException(
          "USING takes one expression without a subquery; use UPDATE for more");
    }
    if (table.clause(TableElements.Kind.GENERATED, column.name()) != null) {
      throw new UntranslatableException("USING for a generated column");
    }
    // Use backticks: SQLite would read a misspelled name in double quotes as a string literal.
    String value =
        words.replaceEach(
            i -> words.is(i, SqlToken.Type.QUOTED) ? Words.name(words.unquoted(i)) : null);
    return schema.compiles("SELECT " + value + " FROM " + Words.name(present.name()))
        ? value
        : "(" + QueryTranslation.fragment("DELETE FROM `x` WHERE", value, schema) + ")";
  }
}
