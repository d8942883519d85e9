package dev.lockstep.importer.foreign;

import dev.lockstep.importer.core.ImportSql;
import dev.lockstep.importer.dialect.DumpName;
import dev.lockstep.importer.foreign.DumpConstraint.Kind;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Expression.Form;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes the constraints and indexes of a table in SQLite's dialect. */
final class ConstraintWriter {
  private final DumpContext context;
  private final DumpTable table;
  private final DefinitionProbe probe;

  ConstraintWriter(DumpContext context, DumpTable table, DefinitionProbe probe) {
    this.context = context;
    this.table = table;
    this.probe = probe;
  }

  /**
   * Returns the SQLite SQL for a table constraint or CREATE INDEX statement, or null if it cannot
   * be translated.
   */
  String write(DumpConstraint constraint) throws SQLException {

    String sql =
        switch (constraint.kind()) {
          case PRIMARY_KEY, UNIQUE -> key(constraint);
          case FOREIGN_KEY -> foreignKey(constraint);
          case CHECK -> check(constraint);
          case INDEX, UNIQUE_INDEX -> index(constraint);
        };
    if (sql != null) {
      constraint.omissions().forEach(part -> leaveOut(part, constraint));
    }
    return sql == null || constraint.isIndex() || constraint.name().isEmpty()
        ? sql
        : "CONSTRAINT " + ImportSql.quoted(constraint.name()) + " " + sql;
  }

  private String check(DumpConstraint constraint) throws SQLException {
    String condition = ExpressionTranslator.translate(constraint.condition(), table, context);
    String sql = "CHECK (" + condition + ")";
    return condition != null && probe.acceptsCheck(table, sql) ? sql : null;
  }

  private String key(DumpConstraint constraint) {

    String keys = keys(constraint);
    return keys == null ? null : constraint.kind().sql() + " " + keys;
  }

  private String index(DumpConstraint index) throws SQLException {
    String keys = keys(index);

    if (keys != null && index.condition() != null) {
      String condition = ExpressionTranslator.translate(index.condition(), table, context);
      keys = condition == null ? null : keys + " WHERE (" + condition + ")";
    }
    boolean hasExpressions = keys != null && keys.lastIndexOf('(') > 0;
    if (keys == null || hasExpressions && !probe.acceptsIndex(table, keys)) {
      return null;
    }
    return createIndex(index, keys);
  }

  private String createIndex(DumpConstraint index, String keys) {
    // Index names are unique per table in MySQL but per database in SQLite, so prefix the table
    // name.
    String name = index.name().isEmpty() ? "key" : index.name();
    String prefix = context.isMySql() || index.name().isEmpty() ? table.targetName + "_" : "";
    return "CREATE %s %s ON %s %s"
        .formatted(
            index.kind().sql(),
            ImportSql.quoted(context.schema().freeName(prefix + name)),
            table.quotedName(),
            keys);
  }

  /**
   * Returns the parenthesized key list, without operator classes and other hints, or null if a key
   * cannot be translated.
   */
  private String keys(DumpConstraint constraint) {

    List<String> keys = new ArrayList<>();
    for (DumpConstraint.Key item : constraint.keys()) {
      DumpColumn column = table.findColumn(item.columnName());
      boolean isPrefix =
          context.isMySql() && column != null && item.value().tree().form() == Form.CALL;
      if (isPrefix && constraint.kind() != Kind.INDEX) {
        leaveOut("the prefix length", constraint);
      }
      String key =
          isPrefix
              ? ImportSql.quoted(column.name)
              : ExpressionTranslator.translate(item.value(), table, context);
      if (key == null) {
        return null;
      }
      boolean ignoresCase = context.schema().caseInsensitiveCollations.contains(item.collation());
      keys.add(key + (ignoresCase ? " COLLATE NOCASE" : "") + (item.descending() ? " DESC" : ""));
    }
    return "(" + String.join(", ", keys) + ")";
  }

  private String foreignKey(DumpConstraint constraint) {
    Constraint.ForeignKey reference = constraint.reference();
    DumpName parentName = DumpName.of(reference.parent()).withDefaultSchema(table.name.schema());
    DumpTable parent = context.schema().findTable(parentName);
    List<String> parentColumns = reference.parentColumns();
    String keys = keys(constraint);
    // Give up on the foreign key if it does not reference a unique key. Also give up if the
    // referenced table is not in the dump but a table of another schema has its name, since the key
    // would then point at the wrong table.
    if (keys == null
        || (parent == null
            ? context.schema().isTaken(parentName.name())
            : !isKey(parent, parentColumns))) {
      return null;
    }
    StringBuilder sql = new StringBuilder("FOREIGN KEY " + keys + " REFERENCES ");
    sql.append(parent == null ? ImportSql.quoted(parentName.name()) : parent.quotedName());
    if (!parentColumns.isEmpty()) {
      sql.append(
          parentColumns.stream()
              .map(ImportSql::quoted)
              .collect(Collectors.joining(", ", " (", ")")));
    }
    return sql + referenceOptions(constraint);
  }

  private String referenceOptions(DumpConstraint constraint) {
    Constraint.ForeignKey reference = constraint.reference();
    if (reference.match() != null) {
      leaveOut("MATCH " + reference.match(), constraint);
    }
    StringBuilder sql = new StringBuilder();
    for (Constraint.Reaction reaction : reference.reactions()) {
      String clause = "ON " + reaction.event() + " " + reaction.action().name().replace('_', ' ');
      if (reaction.columns().isEmpty()) {
        sql.append(' ').append(clause);
      } else {
        leaveOut(clause + " (" + String.join(", ", reaction.columns()) + ")", constraint);
      }
    }
    if (reference.deferral() != null) {
      sql.append(reference.deferral().deferrable() ? " DEFERRABLE" : " NOT DEFERRABLE");
      sql.append(reference.deferral().initiallyDeferred() ? " INITIALLY DEFERRED" : "");
    }
    return sql.toString();
  }

  /**
   * Whether the columns form a unique key of the parent table. SQLite, unlike MySQL, requires
   * foreign keys to reference a unique key.
   */
  private static boolean isKey(DumpTable parent, List<String> columns) {
    if (parent.partitionOf != null) {
      return false;
    }
    Set<String> wanted = columns.stream().map(SqlNames::lower).collect(Collectors.toSet());
    return parent.isExisting
        || wanted.isEmpty()
        || parent.constraints.stream()
            .filter(key ->
                Set.of(Kind.PRIMARY_KEY, Kind.UNIQUE, Kind.UNIQUE_INDEX).contains(key.kind()))
            .anyMatch(key -> Set.copyOf(key.columnNames()).equals(wanted));
  }

  private void leaveOut(String part, DumpConstraint constraint) {
    context.report().leftOut(part + " in " + constraint.description() + " of " + table.targetName);
  }
}
