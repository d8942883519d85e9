package dev.lockstep.importer.foreign;

import dev.lockstep.importer.core.ColumnKind;
import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.importer.dialect.DumpToken;
import dev.lockstep.importer.shared.Counter;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Writes the definition of a table in SQLite's dialect, and reports what it cannot carry over. */
final class TableWriter {
  private final DumpContext context;
  private final DumpTable table;

  /** The clauses, such as NOT NULL and DEFAULT, that follow each column's type. */
  private final Map<DumpColumn, List<String>> clauses = new LinkedHashMap<>();

  private final List<String> constraints = new ArrayList<>();
  private final List<String> indexes = new ArrayList<>();

  TableWriter(DumpContext context, DumpTable table, DefinitionProbe probe) throws SQLException {

    this.context = context;
    this.table = table;
    ConstraintWriter writer = new ConstraintWriter(context, table, probe);
    List<DumpConstraint> all = new ArrayList<>(table.constraints);
    for (DumpColumn column : table.isExisting ? List.<DumpColumn>of() : table.columns()) {
      clauses.put(column, clauses(column, probe));

      for (DumpExpression check : column.domainChecks) {
        all.add(DumpConstraint.check("", check.forColumn(column.name)));
      }
    }
    if (table.columns().stream().anyMatch(this::isIdentity)) {
      all.removeIf(constraint -> constraint.kind() == DumpConstraint.Kind.PRIMARY_KEY);
    }
    for (DumpConstraint constraint : all) {
      String sql = writer.write(constraint);
      if (sql == null) {
        context.report().leftOut(constraint.description() + " of " + table.targetName);
      } else {
        (constraint.isIndex() ? indexes : constraints).add(sql);
      }
    }
  }

  /** Returns a column's type and collation, which its values may change until all are read. */
  private static String typeOf(DumpColumn column) {
    return column.type.declaration()
        + (column.collation.isEmpty() ? "" : " COLLATE " + column.collation);
  }

  String createTable() {
    List<String> elements = new ArrayList<>();
    clauses.forEach((column, rest) -> {
      String type = isIdentity(column) ? "INTEGER PRIMARY KEY AUTOINCREMENT" : typeOf(column);
      elements.add(
          (ImportSql.quoted(column.name) + " " + type + " " + String.join(" ", rest)).strip());
    });
    elements.addAll(constraints);
    return "CREATE TABLE " + table.quotedName() + " (\n  " + String.join(",\n  ", elements) + ")";
  }

  /**
   * Returns the statements that set the AUTOINCREMENT counter to its declared start value before
   * the dump's rows are inserted.
   */
  List<String> startIdentity() {
    return table.columns().stream()
        .filter(column -> isIdentity(column) && column.counterBeforeRows > 0)
        .map(column -> new Counter(table.targetName, column.counterBeforeRows))
        .flatMap(counter -> counter.statements().stream())
        .toList();
  }

  List<String> createIndexes() {
    return table.isDropped ? List.of() : indexes;
  }

  private boolean isIdentity(DumpColumn column) {
    return column.sequence != null && table.equals(column.sequence.identityOf);
  }

  private List<String> clauses(DumpColumn column, DefinitionProbe probe) throws SQLException {
    if (isIdentity(column)) {
      return List.of();
    }

    String value = valueClause(column, probe);
    boolean lacksValues = column.generatedAs != null && !column.isComputed;
    boolean isRequired =
        column.isNotNull || table.primaryKey().contains(SqlNames.lower(column.name));
    String name = ImportSql.quoted(column.name);
    return Stream.of(
            isRequired && !lacksValues ? "NOT NULL" : "",
            value,
            column.isUnsigned ? "CHECK (" + name + " >= 0)" : "",
            column.labels.isEmpty() ? "" : "CHECK (" + name + " IN (" + column.labels + "))")
        .filter(clause -> !clause.isEmpty())
        .toList();
  }

  /** Reports the columns whose types are substitutes. Call this after all rows are read. */
  void reportCaveats() {
    clauses.keySet().forEach(this::reportCaveats);
  }

  private void reportCaveats(DumpColumn column) {
    if (!column.type.caveat().isEmpty()) {
      context.report().changed(column.type.caveat(), table.nameOf(column));
    }
    if (column.collation.equals("NOCASE")) {
      // In MySQL nearly all text columns are case-insensitive, so report the table instead of each
      // column.
      context
          .report()
          .changed(
              DumpType.NOCASE_CAVEAT, context.isMySql() ? table.targetName : table.nameOf(column));
    }
  }

  /** The DEFAULT or AS clause of a column; empty if it has none, or if it has no translation. */
  private String valueClause(DumpColumn column, DefinitionProbe probe) throws SQLException {
    if (column.generatedAs != null) {
      return generated(column, probe);
    }
    if (column.sequence != null) {
      String name = column.sequence.targetName;
      String argument = name.matches("\\w+") ? name : column.sequence.quotedName();
      column.translatedDefault = "(nextval(" + ImportSql.literal(argument) + "))";
    } else if (column.defaultValue != null) {
      column.translatedDefault = defaultValue(column, probe);
    }
    if (column.translatedDefault == null) {
      context.report().leftOut("DEFAULT " + column.defaultValue + " of " + table.nameOf(column));
      return "";
    }

    return column.translatedDefault.equals("NULL") ? "" : "DEFAULT " + column.translatedDefault;
  }

  private String generated(DumpColumn column, DefinitionProbe probe) throws SQLException {
    String expression = ExpressionTranslator.translate(column.generatedAs, table, context);
    if (expression != null) {
      String clause = "AS (" + column.type.rounded(expression, context.target()) + ")";
      // Fall back to STORED, because the standard SQL mode allows some expressions only in stored
      // generated columns.
      for (String storage : column.isStored ? List.of(" STORED") : List.of("", " STORED")) {
        if (probe.acceptsGenerated(table, column.type, clause + storage)) {
          column.isComputed = true;
          return clause + storage;
        }
      }
    }
    column.translatedDefault = null;
    context
        .report()
        .leftOut("GENERATED AS (" + column.generatedAs + ") of " + table.nameOf(column));
    return "";
  }

  private String defaultValue(DumpColumn column, DefinitionProbe probe) throws SQLException {
    DumpToken literal = column.defaultLiteral;
    if (literal != null) {
      column.widenFor(literal);
      return literal.type() == DumpToken.Type.WORD
              && !literal.is("NULL")
              && column.type.kind() == ColumnKind.BOOLEAN
          ? literal.text()
          : ValueTranslator.constant(literal, column.type, context);
    }
    String expression = ExpressionTranslator.translate(column.defaultValue, table, context);
    if (expression == null) {
      return null;
    }
    if (expression.matches("\\(?CURRENT_TIMESTAMP\\)?")) {
      return "CURRENT_" + (column.type.kind().isTemporal() ? column.type.kind() : "TIMESTAMP");
    }
    String sql = "(" + expression + ")";
    return probe.acceptsDefault(column.type, sql) ? sql : null;
  }
}
