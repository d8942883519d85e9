package dev.lockstep.server.transaction.rows;

import com.google.common.collect.Iterables;
import dev.lockstep.protocol.ProtocolException;
import dev.lockstep.server.command.RowListing;
import dev.lockstep.server.command.TransactionCommand.Step;
import dev.lockstep.server.execute.Interrupted;
import dev.lockstep.server.execute.RowImages;
import dev.lockstep.server.execute.RowStorer;
import dev.lockstep.server.execute.ScriptContext;
import dev.lockstep.server.lock.Lock;
import dev.lockstep.server.state.Definitions;
import dev.lockstep.server.state.SessionValues;
import dev.lockstep.server.transaction.range.StepRanges;
import dev.lockstep.server.transaction.script.ExecutedStep;
import dev.lockstep.server.transaction.script.ExecutedSteps;
import dev.lockstep.server.transaction.script.ListedStep;
import dev.lockstep.server.transaction.script.RowKey;
import dev.lockstep.server.transaction.shared.SnapshotReader;
import dev.lockstep.server.transaction.shared.TransactionContext;
import dev.lockstep.sql.facts.rows.KeyRange;
import dev.lockstep.sql.facts.rows.RowLayout;
import dev.lockstep.sql.syntax.text.SqlNames;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The rows that a transaction at READ COMMITTED has written. As long as it has them, replays and
 * the commit store these rows, and no statement runs a second time. Confined to the thread that
 * runs the transaction, which must hold the write connection for all but the entry.
 */
public final class ListedRows {
  /** The memory of a listed row beside its values. */
  static final int ROW_HEAP_BYTES = 256;

  private static final long HEAP_BYTES_MAX = Runtime.getRuntime().maxMemory() / 8;

  /** A false match only costs time. */
  private static final Pattern CONFLICT_CLAUSE = Pattern.compile("(?i)CONFLICT|IGNORE|REPLACE");

  private static final Pattern REPLACE = Pattern.compile("(?i)\\bREPLACE\\b");

  private final TransactionContext context;
  private final ExecutedSteps steps;
  private final RowVersions versions = new RowVersions();
  private final OldRows oldRows = new OldRows();
  private final Map<String, String> texts = new HashMap<>();

  /** The tables with listed rows. */
  private final Set<RowLayout> tables = new HashSet<>();

  /** The definitions under which the rows are known to be right. */
  private Definitions definitions;

  private boolean hasMetDefinition;

  private long nextNumber = 1;
  private long bytes;
  private long heapBytes;

  /** Shows the rows as they are committed; null unless a step is being listed. */
  private SnapshotReader committed;

  public ListedRows(TransactionContext context, ExecutedSteps steps) {
    this.context = context;
    this.steps = steps;
    this.definitions = context.writer.schema().definitions();
  }

  /** Whether the rows are still right for the committed schema. Constraints are checked anyway. */
  public boolean suitSchema() throws SQLException {
    Definitions former = definitions;
    Definitions now = context.writer.schema().definitions();
    definitions = now;
    if (former.equals(now)) {
      return true;
    }
    hasMetDefinition |= !tables.isEmpty();
    for (RowLayout layout : tables) {
      if (!now.keepsRowsOf(layout.table(), former)
          || !now.keepsTriggersOf(layout.table(), former)
          || !layout.suits(context.writer.connection().writer())) {
        return false;
      }
    }
    return tables.isEmpty() || now.keepsTypesOf(former);
  }

  /** Whether the definitions have changed since the first row was listed. */
  public boolean hasMetDefinition() {
    return hasMetDefinition;
  }

  /** Whether a step may show or use a rowid that the commit will choose anew. */
  public boolean maySeeNewRowids(StepRanges step) {
    return Iterables.any(
        versions.tablesWithNewRows().entrySet(),
        table -> seesRowids(step, table.getKey(), table.getValue()));
  }

  private boolean seesRowids(StepRanges step, String table, boolean isDeclared) {
    return step.seesRowidsOf(table)
        && (isDeclared || !context.writer.schema().isStandard() || steps.mayNameRowid(step));
  }

  /** Starts recording the rows of a write. */
  public RowRecorder record(StepRanges write, ScriptContext script) {
    Map<String, RowLayout> layouts = new HashMap<>(2);
    return new RowRecorder(
        context.writer.connection(),
        script,
        table -> layouts.computeIfAbsent(table, name -> layoutOf(write, SqlNames.lower(name))),
        HEAP_BYTES_MAX - heapBytes);
  }

  /**
   * Returns null if a trigger in SQLite's syntax would fire again, or if REPLACE may remove rows
   * that the update hook does not report.
   */
  private RowLayout layoutOf(StepRanges write, String table) {
    Definitions.Relation relation = definitions.relations().get(table);
    if (relation == null || relation.hasUsersTrigger()) {
      return null;
    }
    boolean mayReplace =
        Iterables.any(write.ranges(), each -> each.mayEscapeHook(table))
            && (REPLACE.matcher(relation.sql()).find()
                || Iterables.any(
                    write.statements(), each -> REPLACE.matcher(each.call().sql()).find()));
    return mayReplace ? null : write.layoutOf(table);
  }

  /**
   * Lists the rows of a write that has just succeeded. Returns null if that is impossible.
   *
   * @param before the session's values before the write
   */
  public StepListing list(
      RowRecorder recorder,
      StepRanges write,
      SessionValues before,
      ScriptContext script,
      IntPredicate isInPlace)
      throws SQLException {
    if (recorder.effects() == null) {
      return null;
    }
    Map<RowLayout, Boolean> withNewRows = new HashMap<>(2);
    StepListing listing =
        new StepListing(
            versions,
            script.newRows(),
            isInPlace,
            layout -> withNewRows.computeIfAbsent(layout, same -> hasNewRows(write, layout)),
            this::readCommitted,
            new RowStatements(texts),
            nextNumber);
    try {
      return listing.list(recorder.effects(), before, script.values()) ? listing : null;
    } catch (ProtocolException tooLarge) {
      return null;
    } finally {
      giveReaderBack();
    }
  }

  /** A rowid that the step has given, shown or used is listed like any other value. */
  private boolean hasNewRows(StepRanges write, RowLayout layout) {
    String table = layout.table();
    return !write.mayGiveRowid(table)
        && !seesRowids(write, table, layout.hasDeclaredRowid())
        && !(layout.hasDeclaredRowid() && write.firesTriggersOf(table));
  }

  /**
   * Adds the rows of a write that has become a step. Returns false if there is no room for them.
   */
  public boolean add(ExecutedStep step, StepListing listing, ScriptContext inPlace) {
    step.listed = listing.listed;
    listing.images.forEach((row, image) -> versions.add(row, step, image));
    listing.found.forEach(row -> oldRows.add(row.layout(), row.key(), row.image()));
    Set<String> withNewRows =
        listing.newRows.keySet().stream().map(RowKey::table).collect(Collectors.toSet());
    for (RowLayout layout : listing.tables) {
      tables.add(layout);
      if (withNewRows.contains(layout.table())) {
        versions.noteNewRowsIn(layout);
      }
    }

    nextNumber += listing.newRows.size();
    if (inPlace != null) {
      listing.newRows.forEach((row, rowid) -> inPlace.newRows().add(row.id(), rowid, 1));
      versions.noteInPlace(step.listed.newRows());
    }
    bytes += listing.bytes();
    long more = listing.bytes() + (long) listing.images.size() * ROW_HEAP_BYTES;
    for (StepListing.Found row : listing.found) {
      more += Arrays.stream(row.image()).mapToLong(RowImages::bytesOf).sum();
    }
    heapBytes += more;
    return bytes + oldRows.bytes() <= steps.limits.scriptBytesMax()
        && heapBytes <= HEAP_BYTES_MAX
        && steps.reserveHeap(more);
  }

  /**
   * Whether the first runs of the writes have left exactly what storing their rows leaves, and no
   * old row needs a check. That holds for inserts that neither skip, replace nor reorder rows.
   */
  public boolean equalFirstRuns() {
    if (!oldRows.isEmpty() || hasMetDefinition) {
      return false;
    }
    Set<String> sources = new HashSet<>();
    for (ExecutedStep step : steps.list()) {
      if (step.listed != null) {
        // Even an INSERT without rows creates its table's counter.
        if (step.listed.steps().isEmpty()
            || !step.ranges.canCapture()
            || !step.ranges.ranges().getFirst().onlyAddsRowsInOrder()) {
          return false;
        }
        sources.add(step.step.statements().getFirst().call().sql());
      }
    }
    tables.forEach(table -> sources.add(definitions.relations().get(table.table()).sql()));
    return sources.stream().noneMatch(CONFLICT_CLAUSE.asPredicate());
  }

  /** Remembers the stored rows that have just been locked. Returns false if one has no rowid. */
  public boolean addLocked(List<Lock> locks) throws SQLException {
    try {
      for (Lock lock : locks) {
        if (lock.isOnWholeRow() && !addLocked(lock.range())) {
          return false;
        }
      }
      return true;
    } finally {
      giveReaderBack();
    }
  }

  private boolean addLocked(KeyRange row) throws SQLException {
    RowLayout layout = row.rowLayout();
    if (layout == null) {
      return false;
    }
    RowKey key = new RowKey(layout.table(), (Long) row.uniqueKey(), false);
    Object[] image =
        oldRows.has(key) || versions.of(key) != null ? null : readCommitted(layout, key.id());
    if (image != null) {
      oldRows.add(layout, key, image);
      tables.add(layout);
    }
    return true;
  }

  private Object[] readCommitted(RowLayout layout, long rowid) throws SQLException {
    committed = committed == null ? context.readers.takeForOneRequest() : committed;
    return RowImages.read(committed.connection(), layout.query(), rowid);
  }

  private void giveReaderBack() {
    if (committed != null) {
      context.readers.giveBack(committed);
      committed = null;
    }
  }

  /** Records that a new SQLite transaction has begun. */
  public void noteRestart() {
    versions.noteRestart();
  }

  /** Stores the rows of a step again. Returns false if they no longer fit the committed state. */
  public boolean replay(ListedStep step, ScriptContext script) throws Interrupted {
    SessionValues before = script.values();
    RowStorer storer = new RowStorer(context.writer.connection(), context.writer.runner());
    if (!storer.store(step.steps(), script, false)) {
      return false;
    }
    script.setValues(step.after(before));
    versions.noteInPlace(step.newRows());
    return true;
  }

  /** Returns the steps for the commit's entry. */
  public List<Step> stepsOfEntry() {
    return steps.list().stream()
        .filter(step -> step.listed != null && !step.isUndone())
        .flatMap(step -> step.listed.steps().stream())
        .toList();
  }

  /** Returns the rest of that entry, given the session's values before the transaction. */
  public RowListing listingOfEntry(SessionValues before) {
    RowKey lastInsert = new RowKey("", before.lastInsertRowid(), false);
    long changes = before.changes();
    long totalChanges = before.totalChanges();
    for (ExecutedStep step : steps.list()) {
      if (step.listed != null) {
        lastInsert = Objects.requireNonNullElse(step.listed.lastInsert(), lastInsert);
        changes = step.listed.changes();
        totalChanges += step.listed.moreChanges();
      }
    }
    return new RowListing(
        oldRows.forEntry(), lastInsert.id(), lastInsert.isNew(), changes, totalChanges);
  }
}
