package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.ddl.dependency.Workspace;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.value.CitextType;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Keeps a companion beside each key and index that has a CITEXT column. The companion indexes the
 * lower case, so it serves comparisons, and keeps 'É' and 'é' from both entering a key. Its name
 * ends in a hash of its definition.
 */
record CitextIndexes(Workspace workspace, Definer steps) {

  /** Whether a definition, or the schema before it, mentions the type. */
  boolean mayBeAffectedBy(String sql) throws StatementException, SQLException {
    return SqlNames.lower(sql).contains("citext") || mentionsCitext();
  }

  /** A dump lists the companions, which their table has already brought. */
  void makeRoomFor(StatementTree definition) throws StatementException, SQLException {
    if (definition instanceof Definition.CreateIndex index
        && index.head().name() != null
        && GeneratedNames.isCitextIndex(index.head().name().name())) {
      steps.define("DROP INDEX IF EXISTS " + Words.name(index.head().name().name()));
    }
  }

  /** Creates the missing companions, and drops those that serve nothing any more. */
  void renew() throws StatementException, SQLException {
    List<StoredDefinition> objects = workspace.objects();
    Map<String, String> missing = new TreeMap<>();
    for (StoredDefinition table : objects) {
      if (table.type().equals("table")
          && table.sql().contains(CitextType.CITEXT.storedName())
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

  private boolean mentionsCitext() throws StatementException, SQLException {
    try (Statement statement = workspace.schema().createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT 1 FROM sqlite_schema WHERE instr(lower(sql), 'citext')")) {
      return row.next();
    }
  }

  private static boolean isCompanion(StoredDefinition object) {
    return object.type().equals("index") && GeneratedNames.isCitextIndex(object.name());
  }

  private static void addCompanions(
      TableModel table, List<StoredDefinition> objects, Map<String, String> companions) {
    Set<String> citexts =
        table.columns().stream()
            .filter(
                column -> table.text(column.type().span()).equals(CitextType.CITEXT.storedName()))
            .map(column -> SqlNames.lower(column.name()))
            .collect(Collectors.toSet());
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
          && index.key().sortKeys().stream().anyMatch(key -> isOneOf(key, citexts))) {
        String kind = index.unique() ? "UNIQUE INDEX" : "INDEX";
        String keys = lowerCaseKeys(sql, index, citexts);
        String columns =
            index.key().sortKeys().stream()
                .filter(key -> isOneOf(key, citexts))
                .map(key -> key.operand(0).bare().name())
                .collect(Collectors.joining("_"));
        String name = GeneratedNames.citextIndex(table.name(), columns, kind + keys);
        companions.put(
            name,
            "CREATE %s %s ON %s %s"
                .formatted(kind, Words.name(name), Words.name(table.name()), keys));
      }
    }
  }

  private static String lowerCaseKeys(
      String sql, Definition.CreateIndex index, Set<String> citexts) {
    StringJoiner keys = new StringJoiner(", ", "(", ")");
    for (Expression key : index.key().sortKeys()) {
      Expression value = key.operand(0);
      String direction = new Span(value.span().end(), key.span().end()).in(sql);
      keys.add(
          isOneOf(key, citexts)
              ? "lower(" + Words.name(value.bare().name()) + ")" + direction
              : key.span().in(sql));
    }
    Expression where = index.key().where();
    return keys + (where == null ? "" : " WHERE " + where.span().in(sql));
  }

  private static boolean isOneOf(Expression sortKey, Set<String> columns) {
    Expression value = sortKey.operand(0).bare();
    return value.form() == Expression.Form.COLUMN && columns.contains(SqlNames.lower(value.name()));
  }
}
