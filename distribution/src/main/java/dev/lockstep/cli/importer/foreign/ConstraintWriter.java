package dev.lockstep.cli.importer.foreign;

import dev.lockstep.cli.importer.core.ImportSql;
import dev.lockstep.cli.importer.dialect.DumpName;
import dev.lockstep.cli.importer.dialect.DumpTokens;
import dev.lockstep.cli.importer.foreign.DumpConstraint.Kind;
import dev.lockstep.sql.text.SqlNames;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes the constraints and indexes of a table in SQLite's dialect. */
final class ConstraintWriter {
  private static final Pattern REFERENCE_OPTION =
      Pattern.compile(
          "(?i)ON (?:DELETE|UPDATE) (?:CASCADE|RESTRICT|NO ACTION|SET NULL|SET DEFAULT)(?! ?\\()"
              + "|(?:NOT )?DEFERRABLE(?: INITIALLY \\w+)?");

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
    if (constraint.options().contains("NOT", "ENFORCED")
        || constraint.content().contains("WITHOUT", "OVERLAPS")) {
      return null;
    }
    String sql =
        switch (constraint.kind()) {
          case PRIMARY_KEY, UNIQUE -> key(constraint);
          case FOREIGN_KEY -> foreignKey(constraint);
          case CHECK -> check(constraint);
          case INDEX, UNIQUE_INDEX -> index(constraint);
        };
    return sql == null || constraint.isIndex() || constraint.name().isEmpty()
        ? sql
        : "CONSTRAINT " + ImportSql.quoted(constraint.name()) + " " + sql;
  }

  private String check(DumpConstraint constraint) throws SQLException {
    String condition = ExpressionTranslator.translate(constraint.content(), table, context);
    String sql = "CHECK (" + condition + ")";
    return condition != null && probe.acceptsCheck(table, sql) ? sql : null;
  }

  private String key(DumpConstraint constraint) {
    if (constraint.options().contains("DEFERRABLE")) {
      leaveOut("DEFERRABLE", constraint);
    }
    String keys = keys(constraint);
    return keys == null ? null : constraint.kind().sql() + " " + keys;
  }

  private String index(DumpConstraint index) throws SQLException {
    String keys = keys(index);
    DumpTokens options = index.options();
    if (keys != null && options.skipPast("WHERE")) {
      String condition = ExpressionTranslator.translate(options, table, context);
      keys = condition == null ? null : keys + " WHERE (" + condition + ")";
    }
    boolean hasExpressions = keys != null && keys.lastIndexOf('(') > 0;
    if (keys == null || hasExpressions && !probe.acceptsIndex(table, keys)) {
      return null;
    }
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
    for (DumpTokens item : constraint.content().items()) {
      DumpTokens start = item.copy();
      DumpColumn column = item.isAt("(") ? null : table.findColumn(item.name().name());
      boolean hasParentheses = !item.group().isEnd();
      boolean isPrefix = context.isMySql() && column != null && hasParentheses;
      if (isPrefix && constraint.kind() != Kind.INDEX) {
        leaveOut("the prefix length", constraint);
      }
      String key =
          isPrefix
              ? ImportSql.quoted(column.name)
              : ExpressionTranslator.translate(start.before(item), table, context);
      if (key == null) {
        return null;
      }
      boolean ignoresCase =
          item.skip("COLLATE")
              && context.schema().caseInsensitiveCollations.contains(item.name().name());
      keys.add(
          key + (ignoresCase ? " COLLATE NOCASE" : "") + (item.contains("DESC") ? " DESC" : ""));
    }
    return "(" + String.join(", ", keys) + ")";
  }

  private String foreignKey(DumpConstraint constraint) {
    DumpTokens options = constraint.options();
    options.skip("REFERENCES");
    DumpName parentName = options.name().withDefaultSchema(table.name.schema());
    DumpTable parent = context.schema().findTable(parentName);
    List<String> parentColumns =
        options.group().items().stream().map(item -> item.take().text()).toList();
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
    Matcher known = REFERENCE_OPTION.matcher(options.toString());
    known.results().forEach(option -> sql.append(' ').append(option.group()));
    String unknown = known.replaceAll("").strip();
    if (!unknown.isEmpty()) {
      leaveOut(unknown, constraint);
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
            .filter(
                key ->
                    Set.of(Kind.PRIMARY_KEY, Kind.UNIQUE, Kind.UNIQUE_INDEX).contains(key.kind()))
            .anyMatch(key -> Set.copyOf(key.columnNames()).equals(wanted));
  }

  private void leaveOut(String part, DumpConstraint constraint) {
    context.report().leftOut(part + " in " + constraint.description() + " of " + table.targetName);
  }
}
