package dev.lockstep.liquibase;

import java.util.ArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import liquibase.database.Database;
import liquibase.snapshot.DatabaseSnapshot;
import liquibase.snapshot.jvm.UniqueConstraintSnapshotGenerator;
import liquibase.structure.DatabaseObject;
import liquibase.structure.core.Column;
import liquibase.structure.core.Index;
import liquibase.structure.core.Relation;
import liquibase.structure.core.Table;
import liquibase.structure.core.UniqueConstraint;

/** Finds unique constraints for snapshots and preconditions. On SQLite, Liquibase finds none. */
@SuppressWarnings("unchecked") // The inherited snapshot() omits its type parameter.
public final class UniqueConstraintSnapshots extends UniqueConstraintSnapshotGenerator {
  @Override
  public int getPriority(Class<? extends DatabaseObject> type, Database database) {
    return LockstepDatabase.isConnected(database)
            && (type == UniqueConstraint.class || type == Table.class)
        ? PRIORITY_ADDITIONAL
        : PRIORITY_NONE;
  }

  /** Finds a constraint by its name or its columns, also one that is stored as an index. */
  @Override
  protected DatabaseObject snapshotObject(DatabaseObject example, DatabaseSnapshot snapshot) {
    UniqueConstraint wanted = (UniqueConstraint) example;
    Relation table = wanted.getRelation();
    String columns =
        wanted.getColumns().stream().map(Column::getName).collect(Collectors.joining(","));
    StoredSchema schema = new StoredSchema(snapshot.getDatabase());
    return Stream.concat(
            schema.constraints(table.getName(), TableConstraint.Kind.UNIQUE).stream(),
            schema.uniqueIndexes(table.getName()).stream())
        .filter(key ->
            key.name().equalsIgnoreCase(wanted.getName())
                || String.join(",", key.columns()).equalsIgnoreCase(columns))
        .findFirst()
        .map(key -> describe(key, table))
        .orElse(null);
  }

  /** Adds the constraints of a table's definition. The snapshot has the others as indexes. */
  @Override
  protected void addTo(DatabaseObject found, DatabaseSnapshot snapshot) {
    if (found instanceof Table table) {
      StoredSchema schema = new StoredSchema(snapshot.getDatabase());
      for (TableConstraint key : schema.constraints(table.getName(), TableConstraint.Kind.UNIQUE)) {
        table.getUniqueConstraints().add(describe(key, table));
      }
    }
  }

  private static UniqueConstraint describe(TableConstraint key, Relation table) {
    UniqueConstraint constraint = new UniqueConstraint().setName(key.name()).setRelation(table);
    key.columns()
        .forEach(column -> constraint.getColumns().add(new Column(column).setRelation(table)));
    return constraint.setBackingIndex(
        new Index().setRelation(table).setColumns(new ArrayList<>(constraint.getColumns())));
  }
}
