package dev.lockstep.liquibase;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Set;
import liquibase.database.Database;
import liquibase.snapshot.DatabaseSnapshot;
import liquibase.snapshot.SnapshotGenerator;
import liquibase.snapshot.jvm.SequenceSnapshotGenerator;
import liquibase.structure.DatabaseObject;
import liquibase.structure.core.Schema;
import liquibase.structure.core.Sequence;
import liquibase.structure.core.Table;

/** Finds sequences for snapshots and preconditions. The driver lists them as tables. */
@SuppressWarnings("unchecked") // The inherited snapshot() omits its type parameter.
public final class SequenceSnapshots extends SequenceSnapshotGenerator {
  /** Adds to a schema after the generator of tables, so that it can remove some of them. */
  @Override
  public int getPriority(Class<? extends DatabaseObject> type, Database database) {
    return LockstepDatabase.isConnected(database)
            && (type == Sequence.class || type == Schema.class)
        ? PRIORITY_ADDITIONAL + 1
        : PRIORITY_NONE;
  }

  @Override
  @SuppressWarnings("unchecked") // Java has no arrays of a generic type.
  public Class<? extends SnapshotGenerator>[] replaces() {
    return (Class<? extends SnapshotGenerator>[]) new Class<?>[] {SequenceSnapshotGenerator.class};
  }

  /** Reports the next value as the start, because a sequence does not store its first value. */
  @Override
  protected DatabaseObject snapshotObject(DatabaseObject example, DatabaseSnapshot snapshot) {
    StoredSchema schema = new StoredSchema(snapshot.getDatabase());
    for (String name : schema.sequences()) {
      if (name.equalsIgnoreCase(example.getName())) {
        Sequence sequence = new Sequence().setName(name).setSchema(example.getSchema());
        for (List<String> row :
            schema.rows("SELECT next_val, increment_by FROM " + SqlTokens.quoted(name))) {
          sequence
              .setStartValue(new BigInteger(row.get(0)))
              .setIncrementBy(new BigInteger(row.get(1)));
        }
        return sequence;
      }
    }
    return null;
  }

  @Override
  protected void addTo(DatabaseObject found, DatabaseSnapshot snapshot) {
    if (found instanceof Schema schema) {
      List<String> names = new StoredSchema(snapshot.getDatabase()).sequences();
      names.forEach(
          name -> schema.addDatabaseObject(new Sequence().setName(name).setSchema(schema)));
      if (schema.getAttribute("objects", Map.class).get(Table.class) instanceof Set<?> tables) {
        tables.removeIf(table -> names.contains(((Table) table).getName()));
      }
    }
  }
}
