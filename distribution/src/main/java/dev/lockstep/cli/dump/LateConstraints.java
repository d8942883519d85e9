package dev.lockstep.cli.dump;

import dev.lockstep.importer.dumpformat.Audience;
import dev.lockstep.importer.dumpformat.DumpWriter;
import dev.lockstep.sql.catalog.ConstraintNames;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.catalog.TableModel.Clause;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Writes the constraints that follow the rows: foreign keys, and checks that are NOT VALID. */
final class LateConstraints {
  /** The comment by which a definition remembers that old rows may violate a constraint. */
  private static final String NOT_VALID = "/* NOT VALID */";

  /** The errors for a key whose columns are missing, or have types that cannot be compared. */
  private static final Set<String> INCOMPARABLE = Set.of("42703", "42804", "42883");

  private final Snapshot snapshot;
  private final PostgresText text;
  private final Tables tables;
  private final DumpWriter out;
  private final DumpReport report;

  LateConstraints(
      Snapshot snapshot, PostgresText text, Tables tables, DumpWriter out, DumpReport report) {
    this.snapshot = snapshot;
    this.text = text;
    this.tables = tables;
    this.out = out;
    this.report = report;
  }

  static boolean isLate(Clause clause, TableModel table) {
    return clause.rule() instanceof Constraint.ForeignKey
        || clause.rule() instanceof Constraint.Deferral
        || (clause.rule() instanceof Constraint.Check && isNotValid(clause, table));
  }

  private static boolean isNotValid(Clause clause, TableModel table) {
    return table.text(clause.span()).contains(NOT_VALID);
  }

  /** Returns {@code CONSTRAINT name} and a blank, or nothing if the usual name is the right one. */
  static String nameClause(Clause clause, TableModel table, ConstraintNames names) {
    if (clause.name() != null) {
      Words words = Words.of(table.text(clause.span()));
      return "CONSTRAINT " + SqlNames.quoted(PostgresText.folded(words.text(1, 2))) + " ";
    }
    return names.of(clause) != null && names.isNumbered(clause)
        ? "CONSTRAINT " + SqlNames.quoted(GeneratedNames.clipped(names.of(clause))) + " "
        : "";
  }

  void write() throws IOException, SQLException {
    out.gap();
    for (DumpedTable table : tables.all()) {
      TableModel written = table.written();
      ConstraintNames names = new ConstraintNames(written);
      for (Clause clause : names.constraints()) {
        String add =
            "ALTER TABLE " + table.quotedName() + " ADD " + nameClause(clause, written, names);
        if (clause.rule() instanceof Constraint.ForeignKey key) {
          boolean isValid = !isNotValid(clause, written) && !hasOrphans(table, clause, key);
          boolean hasParent = tables.find(key.parent().name()) != null;
          write(
              add + foreignKey(table, clause, key) + (isValid ? "" : " NOT VALID"),
              hasParent ? null : "foreign key " + names.of(clause) + ", whose table is missing");
        } else if (clause.rule() instanceof Constraint.Check check && isLate(clause, written)) {
          String condition = written.text(check.condition().span());
          String obstacle = text.obstacleIn(condition);
          write(
              add + "CHECK (" + text.respelled(condition) + ") NOT VALID",
              obstacle == null ? null : "check " + names.of(clause) + ", which uses " + obstacle);
        }
      }
    }
  }

  /** Writes a statement for both systems, unless there is a reason to report it. */
  private void write(String sql, String onlyLockstep) throws IOException {
    out.statement(onlyLockstep == null ? Audience.BOTH : Audience.LOCKSTEP, sql);
    if (onlyLockstep != null) {
      report.onlyLockstep(onlyLockstep);
    }
  }

  /**
   * Whether rows violate a foreign key, because they were written while foreign keys were off.
   * SQLite's own check would need the right to change the schema.
   */
  private boolean hasOrphans(DumpedTable table, Clause clause, Constraint.ForeignKey key)
      throws SQLException {
    DumpedTable parent = tables.find(key.parent().name());
    if (parent == null) {
      return true;
    }
    List<String> targets =
        key.parentColumns().isEmpty()
            ? parent.stored().clauses(TableModel.Kind.PRIMARY_KEY).stream()
                .flatMap(primary -> primary.columns().stream())
                .toList()
            : key.parentColumns();
    if (targets.size() != clause.columns().size()) {
      return true;
    }
    StringBuilder filled = new StringBuilder();
    List<String> matches = new ArrayList<>();
    for (int i = 0; i < targets.size(); i++) {
      String column = "c." + SqlNames.quoted(clause.columns().get(i));
      filled.append(column + " IS NOT NULL AND ");
      matches.add("p." + SqlNames.quoted(targets.get(i)) + " = " + column);
    }
    String query =
        "SELECT 1 FROM %s AS c WHERE %sNOT EXISTS (SELECT 1 FROM %s AS p WHERE %s) LIMIT 1"
            .formatted(
                table.quotedName(), filled, parent.quotedName(), String.join(" AND ", matches));
    try {
      return !snapshot.texts(query).isEmpty();
    } catch (SQLException e) {
      if (!INCOMPARABLE.contains(String.valueOf(e.getSQLState()))) {
        throw e;
      }
      report.refused("a foreign key of " + table.name() + ": " + e.getMessage());
      return true;
    }
  }

  private String foreignKey(DumpedTable table, Clause clause, Constraint.ForeignKey key) {
    DumpedTable parent = tables.find(key.parent().name());
    StringBuilder sql =
        new StringBuilder("FOREIGN KEY " + table.list(clause.columns()) + " REFERENCES ")
            .append(parent == null ? SqlNames.quoted(key.parent().name()) : parent.quotedName());
    if (!key.parentColumns().isEmpty()) {
      sql.append(' ').append((parent == null ? table : parent).list(key.parentColumns()));
    }
    for (Constraint.Reaction reaction : key.reactions()) {
      if (reaction.event() != Definition.Event.INSERT) {
        sql.append(" ON " + reaction.event() + " " + reaction.action().name().replace('_', ' '))
            .append(reaction.columns().isEmpty() ? "" : " " + table.list(reaction.columns()));
      }
    }
    Constraint.Deferral deferral = deferralOf(clause, key, table.written().clauses());
    if (deferral != null && deferral.deferrable()) {
      sql.append(deferral.initiallyDeferred() ? " DEFERRABLE INITIALLY DEFERRED" : " DEFERRABLE");
    }
    return sql.toString();
  }

  /** SQLite applies a DEFERRABLE that stands on its own to the foreign key before it. */
  private static Constraint.Deferral deferralOf(
      Clause clause, Constraint.ForeignKey key, List<Clause> all) {
    return all.stream()
        .skip(all.indexOf(clause) + 1L)
        .takeWhile(later -> later.kind() != TableModel.Kind.FOREIGN_KEY)
        .filter(later -> later.columns().equals(clause.columns()))
        .map(Clause::rule)
        .filter(Constraint.Deferral.class::isInstance)
        .map(Constraint.Deferral.class::cast)
        .findFirst()
        .orElse(key.deferral());
  }
}
