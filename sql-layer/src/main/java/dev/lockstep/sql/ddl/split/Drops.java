package dev.lockstep.sql.ddl.split;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.ConstraintNames;
import dev.lockstep.sql.catalog.ForeignKey;
import dev.lockstep.sql.catalog.GeneratedNames;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.TableModel;
import dev.lockstep.sql.catalog.TableModel.Clause;
import dev.lockstep.sql.catalog.TableModel.Kind;
import dev.lockstep.sql.ddl.plan.NewIndex;
import dev.lockstep.sql.ddl.plan.ParentKeys;
import dev.lockstep.sql.runtime.error.Refusal;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import dev.lockstep.sql.syntax.Alteration;
import dev.lockstep.sql.syntax.Constraint;
import dev.lockstep.sql.syntax.Definition;
import dev.lockstep.sql.syntax.ObjectName;
import dev.lockstep.sql.syntax.text.QualifiedName;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The steps that drop something: first what goes with it or depends on it, and then the thing. */
public final class Drops {
  private final SchemaObjects schema;
  private final Catalog catalog;
  private final boolean cascades;
  private final Set<Step> steps = new LinkedHashSet<>();

  /**
   * The tables or views that the statement names. They may depend on each other without CASCADE.
   */
  private final Set<String> listed = new TreeSet<>(SqlNames.ORDER);

  private final Set<String> visitedViews = new TreeSet<>(SqlNames.ORDER);

  public Drops(SchemaObjects schema, Definition.DropBehavior behavior) {
    this.schema = schema;
    this.catalog = schema.catalog();
    this.cascades = behavior == Definition.DropBehavior.CASCADE;
  }

  /** Splits a DROP that has several names, CASCADE or RESTRICT. */
  public List<Step> ofObjects(String sql, Definition.Drop drop)
      throws StatementException, SQLException {
    if (!drop.names().stream().allMatch(ObjectName::isInMain)) {
      return List.of();
    } else if (drop.names().size() == 1 && drop.behavior() == null) {
      return drop.kind() == Definition.ObjectKind.INDEX
          ? ofFormerName(drop.name().name())
          : List.of();
    }
    drop.names().forEach(name -> listed.add(name.name()));
    for (String name : listed) {
      if (drop.kind() == Definition.ObjectKind.TABLE && catalog.isUsed(name)) {
        dropViewsOn(name);
        dropForeignKeysTo(name, columns -> true, child -> !SqlNames.same(name, child));
      } else if (drop.kind() == Definition.ObjectKind.VIEW && catalog.isUsed(name)) {
        dropViewsOn(name);
      } else if (drop.kind() == Definition.ObjectKind.INDEX) {
        dropUsersOfIndex(schema.find("index", name));
      }
    }
    for (ObjectName object : drop.names()) {
      if (!visitedViews.contains(object.name())) {
        steps.add(
            new Step.Drop(
                drop.kind(),
                drop.ifExists(),
                object.schema(),
                object.name(),
                object.span().in(sql)));
      }
    }
    return List.copyOf(steps);
  }

  /** Drops an unnamed index by the name that 0.2.0 gave it, as its migrations do. */
  private List<Step> ofFormerName(String name) throws SQLException {
    if (!name.endsWith("_idx") || catalog.isUsed(name)) {
      return List.of();
    }
    for (SchemaObject object : catalog.schema().objects(SchemaObject.Kind.INDEX)) {
      StoredDefinition stored = object.stored();
      if (object.parsedStored() != null
          && object.parsedStored().tree() instanceof Definition.CreateIndex index
          && SqlNames.same(name, NewIndex.simpleName(index.table(), index.key().sortKeys(), "idx"))
          && SqlNames.same(
              stored.name(),
              GeneratedNames.of(
                  stored.table(), GeneratedNames.namesOf(index.key().sortKeys()), "idx", 0))) {
        return List.of(new Step.DropStored(stored));
      }
    }
    return List.of();
  }

  /** Splits DROP CONSTRAINT … CASCADE for a key that foreign keys need. */
  public List<Step> ofConstraint(TableModel table, String name)
      throws StatementException, SQLException {
    if (!cascades || name == null) {
      return List.of();
    }
    Clause key = new ConstraintNames(table).find(name);
    String index = QualifiedName.beside(table.name(), name);
    if (key != null && isUniqueKey(key)) {
      dropUsersOfKey(table, key.columns(), key.kind() == Kind.PRIMARY_KEY);
    } else if (catalog.uniqueIndexes(table.name()).containsKey(index)) {
      dropUsersOfIndex(schema.find("index", index));
    }
    if (!steps.isEmpty()) {
      dropConstraint(table, name);
    }
    return List.copyOf(steps);
  }

  /** Splits DROP COLUMN. The column's indexes and constraints go with it, even without CASCADE. */
  public List<Step> ofColumn(TableModel table, Alteration.DropColumn drop)
      throws StatementException, SQLException {
    if (catalog.table(table.name()).column(drop.column()) != null) {
      dropUsersOfColumn(table, drop.column());
      dropIndexesAndConstraints(table, drop.column());
      dropGeneratedColumns(table, drop.column());
    }
    if (!steps.isEmpty() || drop.behavior() != null) {
      steps.add(
          new Step.DropColumn(table.name(), drop.column(), drop.ifExists(), /* cascades= */ false));
    }
    return List.copyOf(steps);
  }

  private void dropUsersOfColumn(TableModel table, String column)
      throws StatementException, SQLException {
    for (StoredDefinition view : schema.ofType("view")) {
      SchemaObjects.Use use = schema.use(view, table.name(), column);
      if (use == SchemaObjects.Use.NAME || (use == SchemaObjects.Use.STAR && cascades)) {
        dropView(view, table.name() + "." + column);
      }
    }
    dropForeignKeysTo(
        table.name(),
        columns ->
            columns.isEmpty()
                ? table.clause(Kind.PRIMARY_KEY, column) != null
                : columns.stream().anyMatch(each -> SqlNames.same(column, each)),
        child -> true);
  }

  private void dropIndexesAndConstraints(TableModel table, String column) throws SQLException {
    for (SchemaObject object : catalog.indexesOf(table.name())) {
      if (object.parsedStored() != null
          && object.parsedStored().tree() instanceof Definition.CreateIndex index
          && index.key().expressions().stream().anyMatch(key -> TableModel.reads(key, column))) {
        steps.add(Step.Drop.of(Definition.ObjectKind.INDEX, object.name()));
      }
    }
    ConstraintNames names = new ConstraintNames(table);
    for (Clause constraint : names.constraints()) {
      // SQLite itself drops the checks and foreign keys that are a part of the column.
      boolean isOfColumn =
          constraint.covers(column)
              && table.tree().constraints().stream()
                  .noneMatch(each -> each.span().equals(constraint.span()));
      if (isOfColumn
          ? isUniqueKey(constraint)
          : names.columnsOf(constraint).contains(SqlNames.lower(column))) {
        dropConstraint(table, names.of(constraint));
      }
    }
  }

  private void dropGeneratedColumns(TableModel table, String column) throws StatementException {
    for (Clause clause : table.clauses()) {
      if (clause.rule() instanceof Constraint.Generated generated
          && !clause.covers(column)
          && TableModel.reads(generated.value(), column)) {
        String name = clause.columns().get(0);
        requireCascade(name, "the generated column", table.name() + "." + column);
        steps.add(
            new Step.DropColumn(table.name(), name, /* ifExists= */ true, /* cascades= */ true));
      }
    }
  }

  private void dropViewsOn(String table) throws StatementException, SQLException {
    for (StoredDefinition view : schema.ofType("view")) {
      if (schema.use(view, table, null) != SchemaObjects.Use.NONE) {
        dropView(view, table);
      }
    }
  }

  private void dropView(StoredDefinition view, String used)
      throws StatementException, SQLException {
    requireCascade(view.name(), "view", used);
    if (visitedViews.add(view.name())) {
      dropViewsOn(view.name());
      steps.add(new Step.DropStored(view));
    }
  }

  private void dropUsersOfIndex(StoredDefinition index) throws StatementException, SQLException {
    List<String> key =
        index == null ? null : catalog.uniqueIndexes(index.table()).get(index.name());
    if (key != null) {
      dropUsersOfKey(schema.table(index.table()), key, false);
    }
  }

  private void dropUsersOfKey(TableModel table, List<String> key, boolean primary)
      throws StatementException, SQLException {
    dropForeignKeysTo(
        table.name(), new ParentKeys(table, catalog).needOf(key, primary), child -> true);
  }

  private void dropForeignKeysTo(
      String parent, Predicate<List<String>> parentColumns, Predicate<String> children)
      throws StatementException, SQLException {
    for (String name :
        catalog.referencesTo(parent).stream()
            .map(ForeignKey::child)
            .filter(children)
            .distinct()
            .toList()) {
      TableModel child = schema.table(name);
      ConstraintNames names = new ConstraintNames(child);
      for (Clause clause : names.constraints()) {
        if (clause.rule() instanceof Constraint.ForeignKey key
            && SqlNames.same(parent, key.parent().name())
            && parentColumns.test(key.parentColumns())) {
          requireCascade(name, "a foreign key of table", "the key of " + parent);
          dropConstraint(child, names.of(clause));
        }
      }
    }
  }

  private void dropConstraint(TableModel table, String name) {
    steps.add(new Step.DropConstraint(table.name(), name));
  }

  private void requireCascade(String dependent, String kind, String dropped)
      throws StatementException {
    if (!cascades && !listed.contains(dependent)) {
      throw Refusal.of(
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "cannot drop %s, because %s %s depends on it; drop that first, or use CASCADE"
              .formatted(dropped, kind, dependent));
    }
  }

  private static boolean isUniqueKey(Clause clause) {
    return clause.kind() == Kind.PRIMARY_KEY || clause.kind() == Kind.UNIQUE;
  }
}
