package dev.lockstep.sql.ddl.handler;

import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.catalog.UserTypes;
import dev.lockstep.sql.ddl.dependency.Workspace;
import dev.lockstep.sql.ddl.source.SqlTexts;
import dev.lockstep.sql.lower.value.EnumSql;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.runtime.value.Collation;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.runtime.value.TypeDefinition;
import dev.lockstep.sql.runtime.value.TypeKey;
import dev.lockstep.sql.runtime.value.TypeRegistry;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.EqualNulls;
import dev.lockstep.sql.syntax.SqlParser;
import dev.lockstep.sql.syntax.StatementTree;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a companion beside each key and index that has a column whose type or collation compares by
 * a {@link TypeKey}. The companion indexes those keys, so it serves comparisons and sorts. It also
 * keeps 'É' and 'é', or '1 day' and '24:00:00', from both entering a unique index. Its name ends in
 * a hash of its definition. A key with {@link EqualNulls} has a further companion.
 */
record CompanionIndexes(Workspace workspace, Definer steps) {
  /** The words, in lower case, that show a type or collation whose indexes have companions. */
  private static final List<String> NAMES =
      Stream.concat(
              Stream.of("collate", "dec", "enum", "nulls", "numeric", "number"),
              TypeRegistry.INDEXED.stream()
                  .flatMap(type -> Stream.of(type.name(), type.storedName())))
          .map(SqlNames::lower)
          .toList();

  private static final List<String> STORED_NAMES =
      TypeRegistry.INDEXED.stream().map(TypeDefinition::storedName).toList();

  /** Whether a definition, or a table or domain of the schema before it, has such a type. */
  static boolean mayBeAffectedBy(String sql, Schema before) {
    return namesType(sql)
        || before.collations().ofDatabase().isIcu()
        || !before.objects(Kind.COMPANION_INDEX).isEmpty()
        || before.objects(Kind.TYPE).stream().anyMatch(type -> namesType(type.definition()))
        || before.objects(Kind.TABLE).stream().anyMatch(table -> hasType(table.stored()));
  }

  private static boolean namesType(String sql) {
    return NAMES.stream().anyMatch(SqlNames.lower(sql)::contains);
  }

  private static boolean hasType(StoredDefinition table) {
    return table.sql().contains(Collation.ICU_SUFFIX)
        || table.sql().contains(StoredTypeName.WIDE_MARK)
        || STORED_NAMES.stream().anyMatch(table.sql()::contains);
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
    for (StoredDefinition object : workspace.objects()) {
      if (isCompanion(object)
          && SqlNames.same(table, object.table())
          && SqlTexts.tokens(object.sql()).contains(SqlNames.lower(column))) {
        steps.define(object.drop());
      }
    }
  }

  /** Creates the missing companions of the changed tables, and drops those that serve nothing. */
  void renew(StatementTree definition, Schema before) throws StatementException, SQLException {
    List<StoredDefinition> objects = ofChangedTables(before, workspace.objects());
    Map<String, String> missing = new TreeMap<>();
    for (StoredDefinition table : objects) {
      if (table.type().equals("table")
          && SqlParser.tryParse(table.sql()) instanceof Definition.CreateTable) {
        UserTypes types = workspace.catalog().types();
        boolean getsRanks = getsRanks(table, definition, objects);
        addCompanions(
            new CompanionKeys(
                TableModel.of(table.sql()),
                workspace.model().collations().ofDatabase(),
                name -> getsRanks ? types.enumType(name) : null),
            objects,
            missing);
      }
    }
    for (StoredDefinition object : objects) {
      if (isCompanion(object)
          && !ForeignKeyGuards.isGuard(object)
          && missing.remove(object.name()) == null) {
        steps.define(object.drop());
      }
    }
    for (String companion : missing.values()) {
      steps.define(companion);
    }
    renewGuards(objects);
  }

  /**
   * A guard depends on both tables of its key. It is only created when one of them changes, so that
   * rows which do not fit it obstruct no other definition.
   */
  private void renewGuards(List<StoredDefinition> ofChangedTables)
      throws StatementException, SQLException {
    Set<String> changed = new TreeSet<>(SqlNames.ORDER);
    ofChangedTables.forEach(object -> changed.add(object.table()));
    Set<String> needed = new HashSet<>();
    Map<String, String> missing = new TreeMap<>();
    for (ForeignKeyGuards.Guard guard : ForeignKeyGuards.neededBy(workspace.model())) {
      needed.add(guard.name());
      if (changed.contains(guard.child()) || changed.contains(guard.parent())) {
        missing.put(guard.name(), guard.sql());
      }
    }
    for (StoredDefinition object : List.copyOf(workspace.objects())) {
      if (isCompanion(object) && ForeignKeyGuards.isGuard(object)) {
        missing.remove(object.name());
        if (!needed.contains(object.name())) {
          steps.define(object.drop());
        }
      }
    }
    for (String guard : missing.values()) {
      steps.define(guard);
    }
  }

  /**
   * Whether a table's indexes on enums have companions. A table from before format 6 gets them only
   * with a statement that builds an index anyway.
   */
  private boolean getsRanks(
      StoredDefinition table, StatementTree definition, List<StoredDefinition> objects)
      throws StatementException, SQLException {
    return buildsIndex(definition)
        || objects.stream()
            .anyMatch(each -> holdsRanks(each) && SqlNames.same(each.table(), table.name()));
  }

  private static boolean buildsIndex(StatementTree definition) {
    return definition instanceof Definition.CreateTable
        || definition instanceof Definition.CreateIndex
        || (definition instanceof Definition.AlterTable alter
            && alter.actions().stream().anyMatch(CompanionIndexes::buildsIndex));
  }

  private static boolean buildsIndex(Alteration action) {
    return action instanceof Alteration.SetType
        || (action instanceof Alteration.AddConstraint add
            && (add.constraint().rule() instanceof Constraint.Unique
                || add.constraint().rule() instanceof Constraint.PrimaryKey));
  }

  /** Whether an object is a companion that stores the ranks of an enum. */
  static boolean holdsRanks(StoredDefinition object) {
    return isCompanion(object) && EnumSql.hasRanks(object.sql());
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
      CompanionKeys table, List<StoredDefinition> objects, Map<String, String> companions) {
    List<String> indexes = new ArrayList<>();
    for (TableModel.Clause key : table.table().clauses()) {
      if (key.kind() == TableModel.Kind.PRIMARY_KEY || key.kind() == TableModel.Kind.UNIQUE) {
        indexes.add(
            key.columns().stream()
                .map(Words::name)
                .collect(Collectors.joining(", ", "CREATE UNIQUE INDEX i ON t (", ")"))
                .transform(sql ->
                    EqualNulls.isIn(table.table().text(key.span()))
                        ? EqualNulls.marked(sql)
                        : sql));
      }
    }
    objects.stream()
        .filter(each -> each.type().equals("index") && !isCompanion(each))
        .filter(each -> SqlNames.same(each.table(), table.table().name()))
        .forEach(each -> indexes.add(each.sql()));
    for (String sql : indexes) {
      if (SqlParser.tryParse(sql) instanceof Definition.CreateIndex index) {
        table.addCompanions(sql, index, companions);
      }
    }
  }
}
