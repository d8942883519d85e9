package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.ddl.dependency.Workspace;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.value.CitextType;
import dev.lockstep.sql.runtime.value.IntervalType;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Keeps a companion beside each key and index that has a CITEXT or an INTERVAL column. The
 * companion indexes the lower case or the length. So it serves comparisons, and keeps 'É' and 'é',
 * or '1 day' and '24:00:00', from both entering a key. Its name ends in a hash of its definition.
 */
record CompanionIndexes(Workspace workspace, Definer steps) {

  /** The function whose result a companion indexes, by the stored name of each type. */
  private static final Map<String, String> KEYS =
      Map.of(
          CitextType.CITEXT.storedName(),
          "lower",
          IntervalType.INTERVAL.storedName(),
          "lockstep_interval_key");

  /** Whether a definition, or the schema before it, mentions such a type. */
  boolean mayBeAffectedBy(String sql) throws StatementException, SQLException {
    String lower = SqlNames.lower(sql);
    return lower.contains("citext")
        || lower.contains("interval")
        || sql.contains(IntervalType.INTERVAL.storedName())
        || mentionsTypes();
  }

  /** A dump lists the companions, which their table has already brought. */
  void makeRoomFor(StatementTree definition) throws StatementException, SQLException {
    if (definition instanceof Definition.CreateIndex index
        && index.head().name() != null
        && GeneratedNames.isCompanionIndex(index.head().name().name())) {
      steps.define("DROP INDEX IF EXISTS " + Words.name(index.head().name().name()));
    }
  }

  /** Creates the missing companions, and drops those that serve nothing any more. */
  void renew() throws StatementException, SQLException {
    List<StoredDefinition> objects = workspace.objects();
    Map<String, String> missing = new TreeMap<>();
    for (StoredDefinition table : objects) {
      if (table.type().equals("table")
          && KEYS.keySet().stream().anyMatch(table.sql()::contains)
          && SqlParser.tryParse(table.sql()) instanceof Definition.CreateTable) {
        addCompanions(TableModel.of(table.sql()), objects, missing);
      }
    }
    for (StoredDefinition object : objects) {
      if (isCompanion(object) && missing.remove(object.name()) == null) {
        steps.define(object.drop());
      }
    }
    for (String companion : missing.values()) {
      steps.define(companion);
    }
  }

  private boolean mentionsTypes() throws StatementException, SQLException {
    try (Statement statement = workspace.schema().createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT 1 FROM sqlite_schema WHERE sql LIKE '%citext%' OR sql LIKE '%interval%' OR"
                    + " instr(sql, '"
                    + IntervalType.INTERVAL.storedName()
                    + "')")) {
      return row.next();
    }
  }

  private static boolean isCompanion(StoredDefinition object) {
    return object.type().equals("index") && GeneratedNames.isCompanionIndex(object.name());
  }

  private static void addCompanions(
      TableModel table, List<StoredDefinition> objects, Map<String, String> companions) {
    Map<String, String> functions = new HashMap<>();
    for (var column : table.columns()) {
      String function = KEYS.get(table.text(column.type().span()));
      if (function != null) {
        functions.put(SqlNames.lower(column.name()), function);
      }
    }
    List<String> indexes = new ArrayList<>();
    for (TableModel.Clause key : table.clauses()) {
      if (key.kind() == TableModel.Kind.PRIMARY_KEY || key.kind() == TableModel.Kind.UNIQUE) {
        indexes.add(
            key.columns().stream()
                .map(Words::name)
                .collect(Collectors.joining(", ", "CREATE UNIQUE INDEX i ON t (", ")")));
      }
    }
    objects.stream()
        .filter(each -> each.type().equals("index") && SqlNames.same(each.table(), table.name()))
        .forEach(each -> indexes.add(each.sql()));
    for (String sql : indexes) {
      if (SqlParser.tryParse(sql) instanceof Definition.CreateIndex index
          && index.key().sortKeys().stream().anyMatch(key -> functionOf(key, functions) != null)) {
        String kind = index.unique() ? "UNIQUE INDEX" : "INDEX";
        String keys = keys(sql, index, functions);
        String columns =
            index.key().sortKeys().stream()
                .filter(key -> functionOf(key, functions) != null)
                .map(key -> key.operand(0).bare().name())
                .collect(Collectors.joining("_"));
        boolean hasCitext =
            index.key().sortKeys().stream()
                .anyMatch(key -> "lower".equals(functionOf(key, functions)));
        String name = GeneratedNames.companionIndex(table.name(), columns, hasCitext, kind + keys);
        companions.put(
            name,
            "CREATE %s %s ON %s %s"
                .formatted(kind, Words.name(name), Words.name(table.name()), keys));
      }
    }
  }

  private static String keys(
      String sql, Definition.CreateIndex index, Map<String, String> functions) {
    StringJoiner keys = new StringJoiner(", ", "(", ")");
    for (Expression key : index.key().sortKeys()) {
      Expression value = key.operand(0);
      String direction = new Span(value.span().end(), key.span().end()).in(sql);
      String function = functionOf(key, functions);
      keys.add(
          function != null
              ? function + "(" + Words.name(value.bare().name()) + ")" + direction
              : key.span().in(sql));
    }
    Expression where = index.key().where();
    return keys + (where == null ? "" : " WHERE " + where.span().in(sql));
  }

  /** Returns the function for a key's column, or null. */
  private static String functionOf(Expression sortKey, Map<String, String> functions) {
    Expression value = sortKey.operand(0).bare();
    return value.form() == Expression.Form.COLUMN
        ? functions.get(SqlNames.lower(value.name()))
        : null;
  }
}
