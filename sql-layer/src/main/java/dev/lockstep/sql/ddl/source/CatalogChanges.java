package dev.lockstep.sql.ddl.source;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.CatalogRow;
import dev.lockstep.sql.catalog.ObjectId;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.StoredCatalog;
import dev.lockstep.sql.runtime.stored.ObjectTable;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The stored catalog, with the changes of a request that has not run yet. A change must belong to a
 * statement that also changes SQLite's schema, because only that renews caches and digests.
 */
public final class CatalogChanges {
  /** Has the schema from before the request. */
  private final Catalog database;

  private final List<String> updates = new ArrayList<>();

  /** Null until it is needed. */
  private Map<ObjectId, CatalogRow> rows;

  private int version;

  private final List<Rename> renames = new ArrayList<>();

  /** The old and the new id of an object on which rights may be held. */
  public record Rename(String from, String to) {}

  public CatalogChanges(Catalog database) {
    this.database = database;
  }

  /** Returns the rows so far. A new object has none, unless it was described or renamed. */
  public Map<ObjectId, CatalogRow> rows() throws SQLException {
    if (rows == null) {
      rows = new HashMap<>();
      for (SchemaObject object : database.schema().objects()) {
        if (object.kind() != SchemaObject.Kind.INTERNAL) {
          rows.put(object.id(), object.row());
        }
      }
    }
    return Collections.unmodifiableMap(rows);
  }

  /** Returns a number that grows with each change. */
  public int version() {
    return version;
  }

  /** Changes what is recorded about an object, which the same statement may create. */
  public void describe(ObjectId id, UnaryOperator<CatalogRow> change) throws SQLException {
    CatalogRow old = numbered(id);
    CatalogRow row = change.apply(old).withOid(old.oid());
    rows.put(id, row);
    updates.add(StoredCatalog.update(id, row));
    version++;
  }

  /** Lets a row follow its object to another name in SQLite. */
  public void rename(ObjectId from, String storedName) throws SQLException {
    ObjectId to = new ObjectId(from.isTrigger(), storedName);
    if (to.equals(from)) {
      return;
    }
    CatalogRow row = numbered(from);
    rows.remove(from);
    rows.put(to, row);
    SchemaObject object = database.schema().object(from);
    if (!from.isTrigger() && (object == null || !object.stored().type().equals("index"))) {
      renames.add(new Rename(from.storedName(), to.storedName()));
    }
    updates.add(
        ObjectTable.change(
            from.storedName(), from.isTrigger(), "stored_name = " + Words.string(to.storedName())));
    for (Map.Entry<ObjectId, CatalogRow> other : List.copyOf(rows.entrySet())) {
      if (from.equals(other.getValue().owner())) {
        describe(other.getKey(), owned -> owned.withOwner(to));
      }
    }
    version++;
  }

  private CatalogRow numbered(ObjectId id) throws SQLException {
    if (!rows().containsKey(id)) {
      rows = StoredCatalog.completed(rows, List.of(id));
      updates.add(ObjectTable.add(id.storedName(), id.isTrigger()));
    }
    return rows.get(id);
  }

  /**
   * Forgets the objects that a statement has dropped, so that a later one of the request can use
   * their names. At the end of a request, replicas do that by themselves.
   */
  public void keepOnly(Schema remaining) throws SQLException {
    rows();
    if (rows.keySet().removeIf(id -> remaining.object(id) == null)) {
      updates.add(ObjectTable.PRUNE);
      version++;
    }
  }

  /** Returns the renames since the last call. */
  public List<Rename> takeRenames() {
    List<Rename> taken = List.copyOf(renames);
    renames.clear();
    return taken;
  }

  /** Returns the SQL for the changes since the last call. */
  public List<String> takeUpdates() {
    List<String> taken = List.copyOf(updates);
    updates.clear();
    return taken;
  }
}
