package dev.lockstep.importer.core;

import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.SourcePosition;
import dev.lockstep.sql.runtime.error.SqlState;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sends rows or statements in large JDBC batches, and tracks which lines of the file have been
 * imported, so that a failed import can be resumed. Not thread-safe.
 */
public final class ImportBatch {
  private static final int ENTRIES_MAX = 5_000;
  private static final long CHARS_MAX = 1 << 20;

  /** Finds the number of the failed entry in the driver's message. */
  private static final Pattern ENTRY = Pattern.compile("because of its entry (\\d+)");

  /** What happens to the data already imported when an import fails. */
  public enum After {
    /**
     * The batches imported before the failure stay in the database. The user can resume the import
     * with {@code --from-line}.
     */
    GOES_ON,
    /** As {@link #GOES_ON}, but the import has already created or dropped tables. */
    TABLES_STAY,

    /** The import is part of the user's transaction, so nothing is stored yet. */
    UNCOMMITTED,
    /** The failed import is undone: the caller deletes all imported data and tells the user so. */
    TAKEN_BACK
  }

  private final String what;
  private final After after;
  private final List<SourcePosition> places = new ArrayList<>();
  private Statement statement;

  /** The line number, in the imported file, of the last row or statement that succeeded. */
  private long doneLine;

  private long nextLine;

  private long chars;
  private long done;
  private long changedRows;

  /**
   * Creates an empty batch.
   *
   * @param what the plural noun that messages use for the entries, such as "rows"
   */
  public ImportBatch(String what, After after) {
    this.what = what;
    this.after = after;
  }

  /**
   * Records an entry that the caller has just added to the JDBC batch, and sends the batch if it is
   * full.
   *
   * @param statement the JDBC statement, which must be the same for all entries of a batch
   */
  public void added(Statement statement, SourcePosition place, long entryChars)
      throws ImportException {
    this.statement = statement;
    if (places.isEmpty()) {
      nextLine = place.line();
    }
    places.add(place);
    chars += entryChars;
    if (places.size() >= ENTRIES_MAX || chars >= CHARS_MAX) {
      send();
    }
  }

  /** Executes the pending batch. Fails afterwards if the thread was interrupted. */
  public void send() throws ImportException {
    if (places.isEmpty()) {
      return;
    }
    try {
      changedRows += Arrays.stream(statement.executeBatch()).map(rows -> Math.max(0, rows)).sum();
      took(places.size());
      if (Thread.interrupted()) {
        throw stopped(places.get(places.size() - 1), new InterruptedException("interrupted"));
      }
    } catch (SQLException e) {
      SQLException cause = e.getNextException() == null ? e : e.getNextException();
      int stored = stored(e);
      SourcePosition failed = placeOf(e, stored);
      took(stored);
      throw stopped(failed, cause);
    } finally {
      places.clear();
      chars = 0;
    }
  }

  /**
   * Returns how many entries of a failed batch were committed. A batch can succeed in part, because
   * the driver splits large batches.
   */
  private static int stored(SQLException failure) {
    return failure instanceof BatchUpdateException batch
        ? (int)
            Arrays.stream(batch.getLargeUpdateCounts())
                .takeWhile(count -> count != Statement.EXECUTE_FAILED)
                .count()
        : 0;
  }

  private void took(int entries) {
    if (entries > 0) {
      done += entries;
      doneLine = places.get(entries - 1).line();
      nextLine = entries < places.size() ? places.get(entries).line() : doneLine + 1;
    }
  }

  /** Whether no entry is pending. */
  public boolean isSent() {
    return places.isEmpty();
  }

  /** Counts a statement that was executed outside of a batch. */
  public void executed(SourcePosition place) {
    done++;
    doneLine = place.line();
    nextLine = doneLine + 1;
  }

  /** The number of rows that the successful batches have written. */
  public long changedRows() {
    return changedRows;
  }

  /** The number of entries that have taken effect. */
  public long done() {
    return done;
  }

  /**
   * Returns the exception for a row or statement that failed outside a batch. The message names the
   * line at which the import can be resumed.
   */
  public ImportException failed(SourcePosition place, Exception cause) {
    if (places.isEmpty()) {
      nextLine = place.line();
    }
    return stopped(place, cause);
  }

  private ImportException stopped(SourcePosition place, Exception cause) {
    boolean isUnknown =
        cause instanceof SQLException failure
            && SqlState.OUTCOME_UNKNOWN.code().equals(failure.getSQLState());
    return new ImportException(
        place + ": " + cause.getMessage() + (isUnknown ? unknownOutcomeAdvice(place) : rest()),
        cause);
  }

  /**
   * Returns the advice for a batch whose outcome is unknown: the user must check whether its lines
   * were imported before resuming.
   */
  private String unknownOutcomeAdvice(SourcePosition place) {
    if (after == After.TAKEN_BACK) {
      return "";
    }
    long last = places.isEmpty() ? place.line() : places.get(places.size() - 1).line();
    return "; check whether the "
        + what
        + " from line "
        + nextLine
        + " to "
        + last
        + " are there: 'lockstep import --from-line "
        + (last + 1)
        + "' continues behind them, and --from-line "
        + nextLine
        + " repeats them";
  }

  private String rest() {
    if (after == After.UNCOMMITTED) {
      return "; nothing is committed: roll back, and import the whole file again";
    }
    if (after == After.TAKEN_BACK) {
      return "";
    }
    if (done == 0 && after == After.GOES_ON) {
      return "; nothing was imported";
    }
    // --from-line cannot resume in the middle of a line that holds several statements.
    boolean isResumable = nextLine > doneLine;
    return "; the first "
        + done
        + " "
        + what
        + " were imported, the others were not"
        + (isResumable ? "; 'lockstep import --from-line " + nextLine + "' continues" : "");
  }

  private SourcePosition placeOf(SQLException failure, int stored) {
    Matcher entry = ENTRY.matcher(String.valueOf(failure.getMessage()));
    int number = entry.find() ? Integer.parseInt(entry.group(1)) : stored + 1;
    return places.get(Math.min(number, places.size()) - 1);
  }
}
