package dev.lockstep.importer.postgres;

import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.importer.dialect.DumpTokens;
import dev.lockstep.importer.foreign.NotImportable;
import dev.lockstep.importer.shared.Excerpt;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.syntax.text.QualifiedName;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the CREATE TABLE for one table. If the node refuses the whole definition, each type, clause
 * and constraint is tried by itself, so that only the refused ones are missing.
 */
final class TableRehearsal {
  private final DumpedTable table;
  private final Rehearsal rehearsal;
  private final ImportReport report;
  private final QualifiedName name;
  private final List<DumpedColumn> columns = new ArrayList<>();
  private final List<DumpTokens> constraints = new ArrayList<>();

  TableRehearsal(DumpedTable table, Rehearsal rehearsal) {
    this.table = table;
    this.rehearsal = rehearsal;
    this.report = rehearsal.report;
    this.name = rehearsal.names.of(table.name);
  }

  void run() throws SQLException, NotImportable {
    List<DumpedColumn> wanted = table.columns.values().stream().map(this::converted).toList();
    try {
      for (DumpedColumn column : wanted) {
        for (DumpTokens clause : column.clauses()) {
          rehearsal.guard.check(clause, table);
        }
      }
      for (DumpTokens constraint : table.constraints) {
        rehearsal.guard.check(constraint, table);
      }
      rehearsal.define(List.of(sql(wanted, table.constraints)), "table " + name);
    } catch (NotImportable e) {
      addPartByPart(wanted);
      rehearsal.define(List.of(sql(columns, constraints)), "table " + name);
    }
    for (DumpedColumn column : wanted) {
      Stream.concat(
              column.clauses().stream(),
              table.actions.stream()
                  .filter(action -> action.peek(2).folded().equals(column.name())))
          .filter(part -> part.contains("ALWAYS", "AS", "IDENTITY"))
          .forEach(part ->
              report.changed("GENERATED ALWAYS also accepts your own values", label(column)));
    }
    if (table.serialSequence != null) {
      renameSequence();
    }
  }

  /** Gives the sequence of a serial key the name that it has in the dump. */
  private void renameSequence() throws SQLException, NotImportable {
    String usual = GeneratedNames.of(name.name(), List.of(table.keyColumn().name()), "seq", 0);
    String wanted = rehearsal.names.of(table.serialSequence).name();
    if (!usual.equals(wanted)) {
      String rename =
          "ALTER SEQUENCE %s RENAME TO %s"
              .formatted(TargetNames.sql(name.sibling(usual)), ImportSql.quoted(wanted));
      rehearsal.define(List.of(rename), "sequence " + wanted);
    }
  }

  /** Applies the conversions that are known before the node is asked. */
  private DumpedColumn converted(DumpedColumn declared) {
    DumpedColumn column = rehearsal.substitutes.withoutDomain(declared);
    String label = label(column);
    String type = column.typeName().name();
    if (rehearsal.largeObjectColumns.contains(label)
        || (type.matches("oid|lo") && !column.type().contains("["))) {
      rehearsal.plan.largeObjectColumns.add(label);
      rehearsal.guard.noteSubstituted(table.name, column.name(), false);
      report.changed("large objects became the values of their columns", label);
      String holder = type.matches("text|character|varchar") ? "TEXT" : "BLOB";
      return new DumpedColumn(column.name(), DumpTokens.words(holder), column.clauses());
    } else if (rehearsal.textColumns.contains(label)) {
      return asText(column, column.type() + " became TEXT, without its rules, to keep all values");
    } else if (rehearsal.substitutes.isRefusedEnum(column)) {
      return asText(column, "enum became TEXT with a CHECK, and is sorted alphabetically");
    }
    List<DumpTokens> clauses =
        column.clauses().stream()
            .map(clause -> rehearsal.substitutes.withNoCase(clause, label))
            .toList();
    return new DumpedColumn(column.name(), column.type(), clauses);
  }

  private DumpedColumn asText(DumpedColumn column, String how) {
    report.changed(how, label(column));
    rehearsal.guard.noteSubstituted(table.name, column.name(), false);
    return rehearsal.substitutes.asText(column);
  }

  private void addPartByPart(List<DumpedColumn> wanted) throws SQLException, NotImportable {
    List<DumpedColumn> typed = new ArrayList<>(wanted);
    if (!accepts(wanted)) {
      for (int i = 0; i < typed.size(); i++) {
        typed.set(i, withAcceptedType(typed.get(i)));
      }
    }
    typed.forEach(column -> columns.add(bare(column)));
    rehearsal.trial.test(sql(columns, constraints));
    for (int i = 0; i < typed.size(); i++) {
      addClauses(typed.get(i), columns.get(i).clauses());
    }
    for (DumpTokens constraint : table.constraints) {
      add(constraint, constraints, name.toString());
    }
  }

  private DumpedColumn withAcceptedType(DumpedColumn column) throws SQLException {
    if (accepts(List.of(column))) {
      return column;
    }
    // The fields of an interval only round the values that are stored later.
    return column.type().isAt("interval") && !column.type().contains("[")
        ? asInterval(column)
        : asText(column, column.type() + " became TEXT, and is compared and sorted as text");
  }

  private DumpedColumn asInterval(DumpedColumn column) {
    report.changed(column.type() + " became INTERVAL", label(column));
    return new DumpedColumn(column.name(), DumpTokens.words("interval"), column.clauses());
  }

  /** Whether the node accepts the types of these columns. */
  private boolean accepts(List<DumpedColumn> typed) throws SQLException {
    try {
      rehearsal.trial.test(sql(typed.stream().map(TableRehearsal::bare).toList(), List.of()));
      return true;
    } catch (NotImportable e) {
      return false;
    }
  }

  private static DumpedColumn bare(DumpedColumn column) {
    return new DumpedColumn(column.name(), column.type(), new ArrayList<>());
  }

  private void addClauses(DumpedColumn column, List<DumpTokens> kept) throws SQLException {
    for (DumpTokens clause : column.clauses()) {
      if (clause.toString().equalsIgnoreCase("NOT NULL")) {
        kept.add(clause);
      } else if (!add(storedIfNeeded(clause, kept, label(column)), kept, label(column))
          && clause.isAt("DEFAULT", "GENERATED")) {
        rehearsal.plan.withoutDefault.add(label(column));
      }
    }
    if (rehearsal.plan.withoutDefault.contains(label(column))
        && column.clauses().stream().anyMatch(clause -> clause.contains("ALWAYS", "AS", "("))) {
      // A dump has no values for a generated column.
      kept.removeIf(clause -> clause.isAt("NOT"));
    }
  }

  /** Returns a virtual column's clause as STORED, if the node refuses it otherwise. */
  private DumpTokens storedIfNeeded(DumpTokens clause, List<DumpTokens> kept, String label)
      throws SQLException {
    if (!clause.contains("ALWAYS", "AS", "(") || clause.contains("STORED")) {
      return clause;
    }
    try {
      test(clause, kept);
      return clause;
    } catch (NotImportable e) {
      report.changed("virtual columns became stored ones", label);
      return clause.copy().until("VIRTUAL").followedBy(DumpTokens.words("STORED"));
    }
  }

  /** Throws unless the node accepts the definition with one more part. */
  private void test(DumpTokens part, List<DumpTokens> parts) throws SQLException, NotImportable {
    parts.add(part);
    try {
      rehearsal.trial.test(sql(columns, constraints));
    } finally {
      parts.remove(parts.size() - 1);
    }
  }

  /** Adds a part to the definition if the node accepts it there, and else reports it. */
  private boolean add(DumpTokens part, List<DumpTokens> parts, String owner) throws SQLException {
    try {
      rehearsal.guard.check(part, table);
      parts.add(Weakening.strongest(part, owner, report, form -> test(form, parts)));
      return true;
    } catch (NotImportable e) {
      String rule = Excerpt.of(DumpedColumn.rule(part).toString());
      report.leftOut(rule + " of " + owner + ": " + e.getMessage());
      return false;
    }
  }

  private String sql(List<DumpedColumn> withColumns, List<DumpTokens> withConstraints) {
    List<String> elements = new ArrayList<>();
    for (DumpedColumn column : withColumns) {
      DumpTokens definition = column.type();
      for (DumpTokens clause : column.clauses()) {
        definition = definition.followedBy(clause);
      }
      elements.add(ImportSql.quoted(column.name()) + " " + rehearsal.names.sql(definition));
    }
    withConstraints.forEach(constraint -> elements.add(rehearsal.names.sql(constraint)));
    return "CREATE TABLE %s (\n  %s)"
        .formatted(TargetNames.sql(name), String.join(",\n  ", elements));
  }

  private String label(DumpedColumn column) {
    return name + "." + column.name();
  }
}
