package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.ddl.dependency.Workspace;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.value.ColumnType;
import dev.lockstep.sql.runtime.value.TypeDefinition;
import dev.lockstep.sql.runtime.value.TypeKey;
import dev.lockstep.sql.runtime.value.TypeRegistry;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.Expression;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a companion beside each key and index that has a column whose type compares by a {@link
 * TypeKey}. The companion indexes those keys, so it serves comparisons and sorts. It also keeps 'É'
 * and 'é', or '1 day' and '24:00:00', from both entering a unique index. Its name ends in a hash of
 * its definition.
 */
record CompanionIndexes(Workspace workspace, Definer steps) {
  /** The names and stored names of the types that have companions, in lower case. */
  private static final List<String> NAMES =
      TypeRegistry.INDEXED.stream()
          .flatMap(type -> Stream.of(type.name(), type.storedName()))
          .map(SqlNames::lower)
          .toList();

  /** Whether a definition, or a table or domain of the schema before it, has such a type. */
  static boolean mayBeAffectedBy(String sql, Schema before) {
    return namesType(sql)
        || before.objects(Kind.TYPE).stream().anyMatch(type -> namesType(type.definition()))
        || before.objects(Kind.TABLE).stream().anyMatch(table -> hasType(table.stored()));
  }

  private static boolean namesType(String sql) {
    return NAMES.stream().anyMatch(SqlNames.lower(sql)::contains);
  }

  private static boolean hasType(StoredDefinition table) {
    return TypeRegistry.INDEXED.stream().anyMatch(type -> table.sql().contains(type.storedName()));
  }

  /**
   * Drops the companions that are in the way of a definition. A dump lists those that their table
   * has already brought, and a column that changes its type needs another key.
   */
  void makeRoomFor(StatementTree definition) throws StatementException, SQLException {
    if (definition instanceof Definition.CreateIndex index
        && index.head().name() != null
        && GeneratedNames.isCompanionIndex(index.head().name().name())) {
      steps.define("DROP INDEX IF EXISTS " + Words.name(index.head().name().name()));
    } else if (definition instanceof Definition.AlterTable alter) {
      for (Alteration action : alter.actions()) {
        if (action instanceof Alteration.SetType set) {
          dropCompanionsOf(alter.name().name(), set.column());
        }
      }
    }
  }

  private void dropCompanionsOf(String table, String column)
      throws StatementException, SQLException {
    String argument = SqlNames.lower("(" + Words.name(column) + ")");
    for (StoredDefinition object : workspace.objects()) {
      if (isCompanion(object)
          && SqlNames.same(table, object.table())
          && SqlNames.lower(object.sql()).contains(argument)) {
        steps.define(object.drop());
      }
    }
  }

  /** Creates the missing companions of the changed tables, and drops those that serve nothing. */
  void renew(Schema before) throws StatementException, SQLException {
    List<StoredDefinition> objects = ofChangedTables(before, workspace.objects());
    Map<String, String> missing = new TreeMap<>();
    for (StoredDefinition table : objects) {
      if (table.type().equals("table")
          && hasType(table)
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

  /** Returns the objects of each table whose definition or indexes are not as before. */
  private static List<StoredDefinition> ofChangedTables(Schema before, List<StoredDefinition> now) {
    Set<StoredDefinition> differing =
        new HashSet<>(before.stored("table", "view", "trigger", "index"));
    for (StoredDefinition object : now) {
      if (!differing.remove(object)) {
        differing.add(object);
      }
    }
    Set<String> tables = new TreeSet<>(SqlNames.ORDER);
    differing.forEach(object -> tables.add(object.table()));
    return now.stream().filter(object -> tables.contains(object.table())).toList();
  }

  private static boolean isCompanion(StoredDefinition object) {
    return object.type().equals("index") && GeneratedNames.isCompanionIndex(object.name());
  }

  private static void addCompanions(
      TableModel table, List<StoredDefinition> objects, Map<String, String> companions) {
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
      if (!(SqlParser.tryParse(sql) instanceof Definition.CreateIndex index)) {
        continue;
      }
      Map<String, TypeDefinition> types = keyedColumns(table, index);
      if (!types.isEmpty()) {
        TypeKey first =
            TypeRegistry.INDEXED.stream()
                .filter(types::containsValue)
                .findFirst()
                .orElseThrow()
                .key();
        // Without spellings, the index itself finds all duplicates.
        String kind = index.unique() && first.hasSpellings() ? "UNIQUE INDEX" : "INDEX";
        String keys = keys(sql, index, types);
        String columns =
            index.key().sortKeys().stream()
                .filter(key -> types.containsKey(columnOf(key)))
                .map(key -> key.operand(0).bare().name())
                .collect(Collectors.joining("_"));
        String name = GeneratedNames.companionIndex(table.name(), columns, first, kind + keys);
        companions.put(
            name,
            "CREATE %s %s ON %s %s"
                .formatted(kind, Words.name(name), Words.name(table.name()), keys));
      }
    }
  }

  /**
   * Returns the columns of an index whose keys its companion holds, by their names in lower case.
   * If some have spellings, only those count: the companion must then serve tests for equality, and
   * those compare the stored values of the others.
   */
  private static Map<String, TypeDefinition> keyedColumns(
      TableModel table, Definition.CreateIndex index) {
    List<String> indexed = index.key().sortKeys().stream().map(CompanionIndexes::columnOf).toList();
    Map<String, TypeDefinition> types = new HashMap<>();
    for (var column : table.columns()) {
      String name = SqlNames.lower(column.name());
      if (indexed.contains(name)
          && ColumnType.of(table.text(column.type().span())).custom() instanceof TypeDefinition type
          && TypeRegistry.INDEXED.contains(type)) {
        types.put(name, type);
      }
    }
    if (types.values().stream().anyMatch(type -> type.key().hasSpellings())) {
      types.values().removeIf(type -> !type.key().hasSpellings());
    }
    return types;
  }

  private static String keys(
      String sql, Definition.CreateIndex index, Map<String, TypeDefinition> types) {
    StringJoiner keys = new StringJoiner(", ", "(", ")");
    for (Expression key : index.key().sortKeys()) {
      Expression value = key.operand(0);
      String direction = new Span(value.span().end(), key.span().end()).in(sql);
      TypeDefinition type = types.get(columnOf(key));
      keys.add(
          type != null
              ? type.key().companion().function()
                  + "("
                  + Words.name(value.bare().name())
                  + ")"
                  + direction
              : key.span().in(sql));
    }
    Expression where = index.key().where();
    return keys + (where == null ? "" : " WHERE " + where.span().in(sql));
  }

  /** Returns the name of a key's column in lower case, or null for an expression. */
  private static String columnOf(Expression sortKey) {
    Expression value = sortKey.operand(0).bare();
    return value.form() == Expression.Form.COLUMN ? SqlNames.lower(value.name()) : null;
  }
}
