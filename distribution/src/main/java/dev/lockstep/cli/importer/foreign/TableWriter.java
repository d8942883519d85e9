package dev.lockstep.cli.importer.foreign;

import dev.lockstep.cli.importer.core.ColumnKind;
import dev.lockstep.cli.importer.core.Counter;
import dev.lockstep.cli.importer.core.ImportSql;
import dev.lockstep.cli.importer.dialect.DumpToken;
import dev.lockstep.sql.runtime.value.CitextType;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Writes the definition of a table in SQLite's dialect, and reports what it cannot carry over. */
final class TableWriter {
  private final DumpContext context;
  private final DumpTable table;
  private final LateDefinitions late;

  /** The clauses, such as NOT NULL and DEFAULT, that follow each column's type. */
  private final Map<DumpColumn, List<String>> clauses = new LinkedHashMap<>();

  private final List<String> constraints = new ArrayList<>();
  private final List<String> indexes = new ArrayList<>();

  TableWriter(DumpContext context, DumpTable table, DefinitionProbe probe, LateDefinitions late)
      throws SQLException {
    this.late = late;
    this.context = context;
    this.table = table;
    ConstraintWriter writer = new ConstraintWriter(context, table, probe);
    List<DumpConstraint> all = new ArrayList<>(table.constraints);
    for (DumpColumn column : table.isExisting ? List.<DumpColumn>of() : table.columns()) {
      clauses.put(column, clauses(column, probe));
      keepSequence(column);
      for (DumpExpression check :
          column.type.domain().isEmpty() ? column.domainChecks : List.<DumpExpression>of()) {
        all.add(DumpConstraint.check("", check.forColumn(column.name)));
      }
    }
    if (table.columns().stream().anyMatch(this::isIdentity)) {
      all.removeIf(constraint -> constraint.kind() == DumpConstraint.Kind.PRIMARY_KEY);
    }
    for (DumpConstraint constraint : all) {
      String sql = writer.write(constraint);
      if (sql == null) {
        defer(
            constraint.description() + " of " + table.targetName,
            () -> writer.writeForTarget(constraint));
      } else {
        (constraint.isIndex() ? indexes : constraints).add(sql);
      }
    }
  }

  /**
   * Leaves a definition to the target if that computes as PostgreSQL does, and otherwise reports
   * it.
   */
  private void defer(String description, Supplier<String> statement) {
    if (context.keepsTypes() && !table.isDropped) {
      late.add(description, statement, table);
    } else {
      context.report().leftOut(description);
    }
  }

  /** Gives the sequence of a serial column the name and owner that it has in the dump. */
  private void keepSequence(DumpColumn column) {
    DumpSequence sequence = column.sequence;
    if (!context.keepsTypes() || sequence == null || sequence.isExisting) {
      return;
    }
    String usualName = table.targetName + "_" + column.name + "_seq";
    if (isIdentity(column) && !SqlNames.same(usualName, sequence.targetName)) {
      defer(
          "the name of sequence " + sequence.name,
          () ->
              "ALTER SEQUENCE %s RENAME TO %s"
                  .formatted(ImportSql.quoted(usualName), sequence.quotedName()));
    } else if (!isIdentity(column) && sequence.isOwned) {
      defer(
          "the owner of sequence " + sequence.name,
          () ->
              "ALTER SEQUENCE %s OWNED BY %s.%s"
                  .formatted(
                      sequence.quotedName(), table.quotedName(), ImportSql.quoted(column.name)));
    }
  }

  private String defaultForTarget(DumpColumn column) {
    // A literal without a translation is a value that the column cannot hold.
    String value =
        column.defaultLiteral != null || column.type.isSubstitute()
            ? null
            : TargetSql.of(column.defaultValue, table, context);
    return value == null ? null : setDefault(column, value);
  }

  private String setDefault(DumpColumn column, String value) {
    return "ALTER TABLE %s ALTER COLUMN %s SET DEFAULT (%s)"
        .formatted(table.quotedName(), ImportSql.quoted(column.name), value);
  }

  /** Returns a column's type and collation, which its values may change until all are read. */
  private static String typeOf(DumpColumn column, boolean forStaging) {
    DumpType type = column.type;
    String written = type.domain().isEmpty() ? type.declaration() : ImportSql.quoted(type.domain());
    String collation =
        forStaging && type.standardType().custom() instanceof CitextType
            ? "NOCASE"
            : column.collation;
    return (forStaging ? type.staged() : written)
        + (collation.isEmpty() ? "" : " COLLATE " + collation);
  }

  /** Returns the type and key of an identity column. Its size decides its values' Java class. */
  private String keyOf(DumpColumn column, boolean forStaging) {
    return context.keepsTypes() && !forStaging
        ? column.sequence.serialType + " PRIMARY KEY"
        : "INTEGER PRIMARY KEY AUTOINCREMENT";
  }

  /** Returns the definition for the target, or for plain SQLite. */
  String createTable(boolean forStaging) {
    List<String> elements = new ArrayList<>();
    clauses.forEach(
        (column, rest) -> {
          String type = isIdentity(column) ? keyOf(column, forStaging) : typeOf(column, forStaging);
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
        (column.isNotNull && (!column.isRequiredByDomain || column.type.domain().isEmpty()))
            || table.primaryKey().contains(SqlNames.lower(column.name));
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
              "case-insensitive text became COLLATE NOCASE, which ignores only the case of A to Z",
              context.isMySql() ? table.targetName : table.nameOf(column));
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
      defer(
          "DEFAULT " + column.defaultValue + " of " + table.nameOf(column),
          () -> defaultForTarget(column));
      return "";
    }
    if (context.keepsTypes() && readsLocalTime(column)) {
      defer("the time zone in the default of " + table.nameOf(column), () -> localDefault(column));
    }
    return column.translatedDefault.equals("NULL") ? "" : "DEFAULT " + column.translatedDefault;
  }

  /** Whether a default depends on the session's time zone, of which plain SQLite knows nothing. */
  private static boolean readsLocalTime(DumpColumn column) {
    boolean isInstant =
        column.translatedDefault.equals("CURRENT_TIMESTAMP")
            && column.type.standardType().variant() == ColumnType.Variant.WITH_ZONE;
    return column.sequence == null
        && column.defaultLiteral == null
        && column.translatedDefault.contains("CURRENT_")
        && !isInstant;
  }

  private String localDefault(DumpColumn column) {
    // Old versions of PostgreSQL dump CURRENT_DATE as ('now'::text)::date.
    return column.defaultValue.text().contains("'now'")
        ? setDefault(column, column.translatedDefault)
        : defaultForTarget(column);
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
