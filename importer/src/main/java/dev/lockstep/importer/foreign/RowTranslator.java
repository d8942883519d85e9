package dev.lockstep.importer.foreign;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.importer.dialect.DumpToken;
import dev.lockstep.importer.dialect.DumpTokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Translates the rows of one INSERT or COPY. The rows of a partition go to its root table. */
final class RowTranslator {
  private final DumpContext context;
  private final ValueTranslator literals;
  private final DumpTable table;

  /** The column of each value in a row. */
  private final List<DumpColumn> columns = new ArrayList<>();

  private final String into;

  /**
   * Creates a translator for the rows of one INSERT or COPY statement.
   *
   * @param source the table that the statement inserts into
   * @param columnList the statement's column list; empty means all columns
   */
  RowTranslator(
      DumpContext context, ValueTranslator literals, DumpTable source, DumpTokens columnList)
      throws ImportException {
    this.context = context;
    this.literals = literals;
    this.table = source.root();
    // A partition may have its columns in another order than its parent.
    List<String> names =
        columnList.isEnd()
            ? source.columns().stream().map(column -> column.name).toList()
            : columnList.items().stream().map(item -> item.take().text()).toList();
    for (String name : names) {
      columns.add(table.column(name));
    }
    this.into =
        columns.stream()
            .filter(column -> !column.isComputed)
            .map(column -> ImportSql.quoted(column.name))
            .collect(Collectors.joining(", ", " INTO " + table.quotedName() + " (", ") VALUES "));
  }

  /** Returns the middle of the INSERT statement, such as {@code INTO "t" ("a", "b") VALUES}. */
  String into() {
    return into;
  }

  /** Translates one row to a parenthesized SQL value list. */
  String row(List<DumpTokens> values) throws ImportException {
    if (values.size() != columns.size()) {
      throw new ImportException(
          values.size() + " values for the " + columns.size() + " columns of " + table.name);
    }
    for (DumpColumn column : table.columns()) {
      if (lacksDefault(column) && !columns.contains(column)) {
        loseDefault(column);
      }
    }
    List<String> row = new ArrayList<>(values.size());
    for (int i = 0; i < values.size(); i++) {
      if (!columns.get(i).isComputed) {
        row.add(value(values.get(i), columns.get(i)));
      }
    }
    return "(" + String.join(",", row) + ")";
  }

  private String value(DumpTokens value, DumpColumn column) throws ImportException {
    DumpToken literal = ValueTranslator.literalOf(value);
    if (literal != null) {
      if (!table.isExisting) {
        // Change a BOOLEAN column to INTEGER if this value does not fit a boolean. The type can
        // still change, because the import makes a first pass over all rows before it creates the
        // table.
        column.widenFor(literal);
      }
      return literals.translate(literal, column.type, table.nameOf(column));
    }
    if (value.isAt("DEFAULT")) {
      if (lacksDefault(column)) {
        loseDefault(column);
      }
      return Objects.requireNonNullElse(column.translatedDefault, "NULL");
    }
    if (value.contains("SELECT")) {
      context.report().changed(DumpTranslator.UNTRANSLATED, table.targetName);
      return value.toString();
    }
    String expression =
        ExpressionTranslator.translate(DumpExpression.of(value.toString()), table, context);
    if (expression == null) {
      context
          .report()
          .lost(
              "expressions for " + table.nameOf(column) + " have no translation, and become NULL",
              value.toString());
      return "NULL";
    }
    return expression;
  }

  /**
   * Whether the import may fill in the wrong default when a row omits this column. This happens if
   * the default cannot be translated, or if the dump sets the default after inserting rows.
   */
  private static boolean lacksDefault(DumpColumn column) {
    return column.translatedDefault == null || column.hasLateDefault;
  }

  private void loseDefault(DumpColumn column) {
    if (column.translatedDefault != null) {
      context
          .report()
          .lost(
              "rows that omit "
                  + table.nameOf(column)
                  + " get its last default, even if they precede SET DEFAULT");
      return;
    }
    context
        .report()
        .lost(
            "values of "
                + table.nameOf(column)
                + " become NULL: the dump omits them, and their expression has no translation");
  }
}
