package dev.lockstep.cli.importer.core;

import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sends what is imported in large batches, each of which is one command: it takes effect whole or
 * not at all, also if the leader is lost. For one thread.
 */
public final class ImportBatch {
  private static final int ENTRIES_MAX = 5_000;
  private static final long CHARS_MAX = 1 << 20;

  /** What the driver says of a batch that failed. */
  private static final Pattern ENTRY = Pattern.compile("because of its entry (\\d+)");

  private static final String OUTCOME_UNKNOWN = "08007";

  /** What becomes of an import that fails. */
  public enum After {
    /** What was sent stays, and the rest can follow from its line on. */
    GOES_ON,
    /** The importer takes back everything, and says so. */
    TAKEN_BACK
  }

  private final String what;
  private final After after;
  private final List<SourcePlace> places = new ArrayList<>();
  private Statement statement;

  /** The last line with an entry that has taken effect, and the first one without. */
  private long doneLine;

  private long nextLine;

  private long chars;
  private long done;

  /**
   * @param what the entries are: rows or statements
   */
  public ImportBatch(String what, After after) {
    this.what = what;
    this.after = after;
  }

  /**
   * Counts an entry that was just added to the statement's batch.
   *
   * @param statement the same for all entries of a batch
   */
  public void added(Statement statement, SourcePlace place, long entryChars)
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

  /** Sends what is there. An interrupted thread goes on no further. */
  public void send() throws ImportException {
    if (places.isEmpty()) {
      return;
    }
    try {
      statement.executeBatch();
      took(places.size());
      if (Thread.interrupted()) {
        throw stopped(places.get(places.size() - 1), new InterruptedException("interrupted"));
      }
    } catch (SQLException e) {
      SQLException cause = e.getNextException() == null ? e : e.getNextException();
      int stored = stored(e);
      SourcePlace failed = placeOf(e, stored);
      took(stored);
      throw stopped(failed, cause);
    } finally {
      places.clear();
      chars = 0;
    }
  }

  /** Entries that have taken effect though the batch failed: it can be several commands. */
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

  /** Whether everything was sent that was added. */
  public boolean isSent() {
    return places.isEmpty();
  }

  /** Counts what was executed alone. */
  public void executed(SourcePlace place) {
    done++;
    doneLine = place.line();
    nextLine = doneLine + 1;
  }

  /** Entries that have taken effect. */
  public long done() {
    return done;
  }

  /** Says why an entry that is in no batch could not be imported, and what was. */
  public ImportException failed(SourcePlace place, Exception cause) {
    if (places.isEmpty()) {
      nextLine = place.line();
    }
    return stopped(place, cause);
  }

  private ImportException stopped(SourcePlace place, Exception cause) {
    boolean isUnknown =
        cause instanceof SQLException failure && OUTCOME_UNKNOWN.equals(failure.getSQLState());
    return new ImportException(
        place + ": " + cause.getMessage() + (isUnknown ? doubt(place) : rest()), cause);
  }

  /** To go on behind entries that are there, or to repeat them, would both be wrong. */
  private String doubt(SourcePlace place) {
    if (after == After.TAKEN_BACK) {
      return "";
    }
    long last = places.isEmpty() ? place.line() : places.get(places.size() - 1).line();
    return "; look whether the "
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
    if (after == After.TAKEN_BACK) {
      return "";
    }
    if (done == 0) {
      return "; nothing was imported";
    }
    // A line can have several statements.
    boolean isResumable = nextLine > doneLine;
    return "; the first "
        + done
        + " "
        + what
        + " were imported, the others were not"
        + (isResumable ? "; 'lockstep import --from-line " + nextLine + "' continues" : "");
  }

  private SourcePlace placeOf(SQLException failure, int stored) {
    Matcher entry = ENTRY.matcher(String.valueOf(failure.getMessage()));
    int number = entry.find() ? Integer.parseInt(entry.group(1)) : stored + 1;
    return places.get(Math.min(number, places.size()) - 1);
  }
}
