package dev.lockstep.liquibase;

import java.util.Locale;
import liquibase.database.Database;
import liquibase.snapshot.DatabaseSnapshot;
import liquibase.snapshot.jvm.JdbcSnapshotGenerator;
import liquibase.structure.DatabaseObject;
import liquibase.structure.core.ForeignKey;
import liquibase.structure.core.Table;

/**
 * Lets a precondition find an unnamed foreign key as {@code table_column_fkey}, the name by which
 * it can be dropped. The driver reports another name.
 */
@SuppressWarnings("unchecked") // The inherited snapshot() omits its type parameter.
public final class ForeignKeySnapshots extends JdbcSnapshotGenerator {
  /** Called by Liquibase's service loader. */
  public ForeignKeySnapshots() {
    super(ForeignKey.class);
  }

  @Override
  public int getPriority(Class<? extends DatabaseObject> type, Database database) {
    return LockstepDatabase.isConnected(database) && type == ForeignKey.class
        ? PRIORITY_DATABASE
        : PRIORITY_NONE;
  }

  @Override
  protected DatabaseObject snapshotObject(DatabaseObject example, DatabaseSnapshot snapshot) {
    String name = example.getName();
    if (name == null || !name.toLowerCase(Locale.ROOT).endsWith("_fkey")) {
      return null;
    }
    Table table = ((ForeignKey) example).getForeignKeyTable();
    for (TableConstraint key : new StoredSchema(snapshot.getDatabase()).foreignKeys()) {
      if (key.name().equalsIgnoreCase(name)
          && (table.getName() == null || key.table().equalsIgnoreCase(table.getName()))) {
        table.setName(key.table());
        return example;
      }
    }
    return null;
  }

  @Override
  protected void addTo(DatabaseObject found, DatabaseSnapshot snapshot) {}
}
