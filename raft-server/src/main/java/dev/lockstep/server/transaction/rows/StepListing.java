package dev.lockstep.server.transaction.rows;

import dev.lockstep.protocol.StatementCall;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.execute.NewRows;
import dev.lockstep.server.state.SessionValues;
import dev.lockstep.server.transaction.rows.RowRecorder.Change;
import dev.lockstep.server.transaction.rows.RowStatements.Transition;
import dev.lockstep.server.transaction.script.ListedStep;
import dev.lockstep.server.transaction.script.RowKey;
import dev.lockstep.sql.facts.rows.RowLayout;
import dev.lockstep.sql.runtime.function.TakenNumbers;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.sqlite.SQLiteUpdateListener.Type;

/**
 * Lists the rows of one run of a write. The transaction is not changed, since the run may yet be
 * undone to wait for a lock.
 */
public final class StepListing {
  /** Reads a row as it is committed; null if there is none. */
  interface Committed {
    Object[] read(RowLayout layout, long rowid) throws SQLException;
  }

  /** A stored row that the step is the first to change. */
  record Found(RowLayout layout, RowKey key, Object[] image) {}

  private final RowVersions versions;
  private final NewRows rowids;
  private final IntPredicate isInPlace;
  private final Predicate<RowLayout> hasNewRows;
  private final Committed committed;
  private final RowStatements statements;

  /** The rows after the step; null for a deleted one. */
  final Map<RowKey, Object[]> images = new HashMap<>();

  final List<Found> found = new ArrayList<>(1);
  final Set<RowLayout> tables = new HashSet<>(2);

  /** The step's new rows, and the rowids that they have got in this run. */
  final Map<RowKey, Long> newRows = new LinkedHashMap<>(0);

  private final Map<RowKey, RowKey> newByRowid = new HashMap<>(0);

  /** The rows that the present execution has updated. */
  private final Set<RowKey> updatedNow = new HashSet<>();

  private long nextNumber;
  private RowKey lastInsert;
  private long lastInsertRowid;

  /** The result of {@link #list}, or null. */
  ListedStep listed;

  /**
   * Prepares a listing.
   *
   * @param isInPlace whether the open SQLite transaction has the effects of a step, by its position
   * @param hasNewRows whether the step's inserts into a table leave the rowid to SQLite unseen
   */
  StepListing(
      RowVersions versions,
      NewRows rowids,
      IntPredicate isInPlace,
      Predicate<RowLayout> hasNewRows,
      Committed committed,
      RowStatements statements,
      long nextNumber) {
    this.versions = versions;
    this.rowids = rowids;
    this.isInPlace = isInPlace;
    this.hasNewRows = hasNewRows;
    this.committed = committed;
    this.statements = statements;
    this.nextNumber = nextNumber;
  }

  /** Returns whether the effects could be listed. */
  boolean list(List<RowRecorder.Effect> effects, SessionValues before, SessionValues after)
      throws SQLException {
    lastInsertRowid = after.lastInsertRowid();
    for (RowRecorder.Effect effect : effects) {
      switch (effect) {
        case RowRecorder.Queuing(StatementCall call, long count) ->
            statements.addQueuing(call, count);
        case RowRecorder.Execution(StatementCommand statement, List<Change> changes) -> {
          List<Transition> transitions = new ArrayList<>(changes.size());
          updatedNow.clear();
          for (Change change : changes) {
            if (!add(change, transitions)) {
              return false;
            }
          }
          statements.add(statement, transitions, changes.size());
        }
      }
    }
    List<Step> steps = statements.finish();
    if (steps == null) {
      return false;
    }
    if (lastInsert == null && lastInsertRowid != before.lastInsertRowid()) {
      // A handler has undone that insert.
      lastInsert = new RowKey("", lastInsertRowid, false);
    }
    listed =
        new ListedStep(
            steps,
            List.copyOf(newRows.keySet()),
            lastInsert,
            after.changes(),
            after.totalChanges() - before.totalChanges(),
            TakenNumbers.NONE.withGain(before.taken(), after.taken()));
    return true;
  }

  long bytes() {
    return statements.bytes();
  }

  private boolean add(Change change, List<Transition> transitions) throws SQLException {
    tables.add(change.layout());
    RowKey present = new RowKey(change.layout().table(), change.rowid(), false);
    if (change.type() == Type.INSERT) {
      RowKey key = insert(change.layout(), present);
      boolean isFree = images.containsKey(key) ? images.get(key) == null : ownImageOf(key) == null;
      images.put(key, change.image());
      transitions.add(new Transition(change.layout(), key, null, change.image()));
      return isFree && change.image() != null;
    }
    if (change.type() == Type.UPDATE && change.image() == null) {
      // One cascade has updated the row, and another one will delete it.
      return true;
    }
    RowKey key = newByRowid.getOrDefault(present, present);
    key = key.isNew() || images.get(key) != null ? key : versions.resolve(present, rowids);
    if (change.type() == Type.UPDATE && !updatedNow.add(key)) {
      // A cascade has met the row again, whose final image is listed already.
      return true;
    }
    Object[] before = imageBefore(change.layout(), key);
    images.put(key, change.image());
    transitions.add(new Transition(change.layout(), key, before, change.image()));
    // The hook reports an update of the rowid as that of a row which did not exist.
    return before != null;
  }

  private RowKey insert(RowLayout layout, RowKey present) {
    RowKey key = hasNewRows.test(layout) ? new RowKey(layout.table(), nextNumber++, true) : present;
    if (key.isNew()) {
      newRows.put(key, present.id());
      newByRowid.put(present, key);
    }
    if (present.id() == lastInsertRowid && (lastInsert == null || lastInsert.isNew())) {
      lastInsert = lastInsert != null && key.isNew() ? lastInsert : key;
    }
    return key;
  }

  private Object[] ownImageOf(RowKey key) {
    RowVersions.Version version = key.isNew() ? null : versions.of(key);
    return version == null ? null : version.image();
  }

  /** Returns null if there was no such row, or if the step has not seen its latest version. */
  private Object[] imageBefore(RowLayout layout, RowKey key) throws SQLException {
    if (images.containsKey(key)) {
      return images.get(key);
    }
    RowVersions.Version version = versions.of(key);
    if (version != null) {
      return isInPlace.test(version.step().position) ? version.image() : null;
    }
    Object[] image = committed.read(layout, key.id());
    found.add(new Found(layout, key, image));
    return image;
  }
}
