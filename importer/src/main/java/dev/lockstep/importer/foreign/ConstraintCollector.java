package dev.lockstep.importer.foreign;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.core.ImportReport;
import dev.lockstep.importer.foreign.DumpConstraint.Key;
import dev.lockstep.importer.foreign.DumpConstraint.Kind;
import dev.lockstep.sql.syntax.Clause;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.IndexKey;
import dev.lockstep.sql.syntax.Unparsed;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Adds the constraints and indexes of one parsed statement to a table, or reports them. */
final class ConstraintCollector {
  private final ImportReport report;
  private final DumpTable table;
  private final String sql;

  ConstraintCollector(ImportReport report, DumpTable table, String sql) {
    this.report = report;
    this.table = table;
    this.sql = sql;
  }

  /**
   * Adds a key or check, and reports any other rule as left out.
   *
   * @param column the column whose definition has the constraint, or null
   */
  void add(Constraint constraint, DumpColumn column) throws ImportException {
    if (constraint.rule() instanceof Constraint.RequiredColumn required) {
      table.column(required.column()).isNotNull = true;
      return;
    }
    DumpConstraint read = read(constraint, column);
    if (read == null
        || table.isExisting
        || constraint.clauses().contains(Clause.Flag.NOT_ENFORCED)) {
      report.leftOut(
          withoutName(constraint) + " of " + (column == null ? table.name : table.nameOf(column)));
    } else {
      keep(read, constraint.clauses());
    }
  }

  private DumpConstraint read(Constraint constraint, DumpColumn column) {
    String name = Objects.requireNonNullElse(constraint.name(), "");
    Constraint.Rule rule = constraint.rule();
    if (rule instanceof Constraint.Check check) {
      return DumpConstraint.check(name, DumpExpression.of(check.condition(), sql));
    } else if (rule instanceof Unparsed unparsed && unparsed.keyword().equals("CHECK")) {
      // Keep the check until it is written: it shows that a child table is a partition.
      String condition = unparsed.text().replaceFirst("(?is)^CHECK ?\\((.*)\\)[^)]*", "$1");
      return DumpConstraint.check(name, new DumpExpression(condition, null));
    } else if (rule instanceof Constraint.PrimaryKey key) {
      return key(Kind.PRIMARY_KEY, keys(key.sortKeys()), constraint, column);
    } else if (rule instanceof Constraint.Unique key) {
      return key(Kind.UNIQUE, keys(key.sortKeys()), constraint, column);
    } else if (rule instanceof Constraint.ForeignKey key) {
      return key(
          Kind.FOREIGN_KEY, key.columns().stream().map(Key::ofColumn).toList(), constraint, column);
    }
    return null;
  }

  private DumpConstraint key(Kind kind, List<Key> keys, Constraint constraint, DumpColumn column) {
    List<String> omissions = new ArrayList<>();
    for (Clause clause : constraint.clauses()) {
      if (clause instanceof Unparsed unparsed) {
        omissions.add(unparsed.text());
      } else if (clause instanceof Constraint.Deferral deferral && deferral.deferrable()) {
        omissions.add("DEFERRABLE");
      } else if (clause == Clause.Flag.NOT_VALID) {
        omissions.add("NOT VALID");
      }
    }
    return new DumpConstraint(
        kind,
        Objects.requireNonNullElse(constraint.name(), ""),
        (column == null ? "" : column.name + " ") + withoutName(constraint),
        column == null ? keys : List.of(Key.ofColumn(column.name)),
        null,
        constraint.rule() instanceof Constraint.ForeignKey reference ? reference : null,
        omissions);
  }

  void add(Definition.CreateIndex index) {
    Kind kind = index.unique() ? Kind.UNIQUE_INDEX : Kind.INDEX;
    IndexKey key = index.key();
    DumpConstraint read =
        new DumpConstraint(
            kind,
            index.head().name() == null ? "" : index.head().name().name(),
            kind.sql() + " (" + sql.substring(key.sortKeys().get(0).span().start()),
            keys(key.sortKeys()),
            key.where() == null ? null : DumpExpression.of(key.where(), sql),
            null,
            List.of());
    if (index.method() == null || index.method().matches("(?i)btree|hash")) {
      keep(read, index.clauses());
    } else {
      report.leftOut(read.description() + " of " + table.name);
    }
  }

  private void keep(DumpConstraint constraint, List<Clause> clauses) {
    if (clauses.contains(Clause.Flag.NULLS_NOT_DISTINCT)) {
      report.leftOut("NULLS NOT DISTINCT of key " + constraint.name() + " of " + table.name);
    }
    table.constraints.add(constraint);
  }

  private List<Key> keys(List<Expression> sortKeys) {
    return sortKeys.stream().map(key -> Key.of(key, sql)).toList();
  }

  private String withoutName(Constraint constraint) {
    String text = constraint.span().in(sql);
    return constraint.name() == null
        ? text
        : text.substring(SqlTokens.of(text).get(1).end()).strip();
  }
}
