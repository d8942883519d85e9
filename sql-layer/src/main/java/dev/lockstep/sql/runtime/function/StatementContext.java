package dev.lockstep.sql.runtime.function;

import dev.lockstep.sql.runtime.value.ClockValue;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongToIntFunction;

/**
 * Holds the current statement's time, random generator and session values. Lockstep replaces SQLite
 * functions such as {@code random()} and {@code datetime()} with versions that read this context,
 * so that every replica computes the same results.
 */
public final class StatementContext {
  /**
   * The maximum size of a text, blob or row. Must be equal on all nodes, because exceeding it
   * changes the result of a replicated statement.
   */
  public static final int VALUE_BYTES_MAX = 64 << 20;

  /** The clock is clamped to SQLite's date range, 0000-01-01 to 9999-12-31T23:59:59.999. */
  static final long CLOCK_MILLIS_MIN = -62_167_219_200_000L;

  static final long CLOCK_MILLIS_MAX = 253_402_300_799_999L;

  private static final DateTimeFormatter ISO =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT);
  private static final int DATE_CHARACTERS = 10;
  private static final int TIME_START = 11;
  private static final int SECONDS_CHARACTERS = 19;

  private final CommandRandom random = new CommandRandom();
  private final Set<DateFunction> clockReaders = EnumSet.noneOf(DateFunction.class);
  private final HeldValues held = new HeldValues();
  private final Map<Class<?>, Object> read = new HashMap<>();
  private RandomKey randomKey;
  private long clockMillis;
  private int clockMicros;
  private long variableUses;
  private long seed;
  private int transactionIdBits = Long.SIZE;
  private long capturedChanges;
  private boolean defersCaptureErrors;
  private String captureError;
  private String isoNow;
  private long lastInsertRowid;
  private long changes;
  private long totalChanges;
  private NamedLocks locks = NamedLocks.NONE;
  private SQLException fault;
  private ReservedNumbers numbers = ReservedNumbers.NONE;

  private TakenNumbers taken = TakenNumbers.NONE;
  private Long keyOfStatement;
  private int statementNumber;
  private LongToIntFunction zone;
  private Map<String, String> settings = Map.of();
  private String sql = "";
  private final Map<String, Boolean> skippedConstraints = new HashMap<>();
  private int valueBytesMax = VALUE_BYTES_MAX;
  private BooleanSupplier stopping = () -> false;

  /**
   * Sets the secret key that is combined with each statement's seed to generate its random numbers.
   * If the key is null, statements use the older generator of log format 1, which needs no key.
   */
  public void setRandomKey(RandomKey key) {
    randomKey = key;
  }

  public void begin(long clock, long seed, int statementNumber) {
    begin(randomKey, clock, seed, statementNumber);
  }

  /**
   * Sets the clock and random seed for the next statement, using the given random key instead of
   * the database's key.
   */
  public void begin(RandomKey key, long clock, long seed, int statementNumber) {
    long clockMillis = ClockValue.millis(clock);
    clockMicros = ClockValue.micros(clock);
    long clamped = Math.max(CLOCK_MILLIS_MIN, Math.min(CLOCK_MILLIS_MAX, clockMillis));
    if (clamped != this.clockMillis) {
      this.clockMillis = clamped;
      isoNow = null;
    }
    this.seed = seed;
    this.statementNumber = statementNumber;
    keyOfStatement = null;
    held.clear();
    read.clear();
    random.start(key, clockMillis, seed, statementNumber);
  }

  /** The parts of a program share a statement number, so each gets a seed of its own. */
  public void beginPart(long part) {
    held.clear();
    read.clear();
    random.start(randomKey, clockMillis, seed ^ (part * 0xD1B54A32D192ED03L), statementNumber);
  }

  /**
   * Sets the condition that SQL functions poll to detect an interrupt. SQLite itself checks only
   * between rows, and computing a single row can involve gigabytes of data.
   */
  public void stopWhen(BooleanSupplier condition) {
    stopping = condition;
  }

  boolean isInterrupted() {
    return stopping.getAsBoolean();
  }

  /**
   * Sets the connection's current value size limit, so that functions do not compute larger
   * results.
   */
  public void setValueBytesMax(int bytes) {
    valueBytesMax = bytes;
  }

  int valueBytesMax() {
    return valueBytesMax;
  }

  /**
   * Sets the time zone of the {@code localtime} date modifier.
   *
   * @param newZone maps an epoch second to the client's UTC offset in seconds; null for UTC
   */
  public void setZone(LongToIntFunction newZone) {
    zone = newZone;
  }

  /** Returns the client's UTC offsets, or null for UTC. */
  LongToIntFunction zone() {
    return zone;
  }

  /** Sets what {@link SettingFunction} reads; empty if the statement has come without settings. */
  public void setSettings(Map<String, String> newSettings) {
    settings = newSettings;
  }

  Map<String, String> settings() {
    return settings;
  }

  /** Sets the SQL that the next statement runs, in which {@link SkipsFunction} finds its marks. */
  public void setSql(String newSql) {
    sql = newSql;
    skippedConstraints.clear();
  }

  boolean skips(String constraint) {
    return skippedConstraints.computeIfAbsent(
        constraint, name -> SkipsFunction.isMarked(sql, name));
  }

  public void setSession(long lastInsertRowid, long changes, long totalChanges) {
    this.lastInsertRowid = lastInsertRowid;
    this.changes = changes;
    this.totalChanges = totalChanges;
  }

  public void setNumbers(ReservedNumbers newNumbers) {
    numbers = newNumbers;
  }

  ReservedNumbers numbers() {
    return numbers;
  }

  /** Returns the serial key of the one row that the current statement inserts, or null. */
  Long keyOfStatement(String table) {
    if (keyOfStatement == null) {
      keyOfStatement = numbers.nextKey(table);
    }
    return keyOfStatement;
  }

  public TakenNumbers taken() {
    return taken;
  }

  public void setTaken(TakenNumbers newTaken) {
    taken = newTaken;
  }

  void noteTaken(String sequence, long number) {
    taken = taken.with(statementNumber, sequence, number);
  }

  /**
   * Records that an SQL function failed because of a problem with this node, and not because of a
   * mistake in the statement.
   */
  void setFault(SQLException newFault) {
    fault = newFault;
  }

  /** Returns and clears the node fault that made a function fail; null if there was none. */
  public SQLException takeFault() {
    SQLException taken = fault;
    fault = null;
    return taken;
  }

  /** Sets the implementation of the named-lock functions. */
  public void setLocks(NamedLocks newLocks) {
    locks = newLocks;
  }

  public NamedLocks locks() {
    return locks;
  }

  /** Returns the statement's current time in UTC, formatted as {@code YYYY-MM-DD HH:MM:SS.SSS}. */
  String isoNow() {
    variableUses++;
    if (isoNow == null) {
      long second = Math.floorDiv(clockMillis, 1000L);
      int nanos = (int) Math.floorMod(clockMillis, 1000L) * 1_000_000;
      isoNow = ISO.format(LocalDateTime.ofEpochSecond(second, nanos, ZoneOffset.UTC));
    }
    return isoNow;
  }

  /** Returns the three digits that follow {@link #isoNow}, or none if they are zeros. */
  String microDigits() {
    return clockMicros == 0 ? "" : Integer.toString(1_000 + clockMicros).substring(1);
  }

  /** Returns how often statements have used the clock or random numbers. */
  public long variableUses() {
    return variableUses;
  }

  void noteClockReader(DateFunction function) {
    clockReaders.add(function);
  }

  /** Returns the date functions that have got {@code 'now'} since the last call. */
  public Set<DateFunction> takeClockReaders() {
    Set<DateFunction> taken = clockReaders.isEmpty() ? Set.of() : EnumSet.copyOf(clockReaders);
    clockReaders.clear();
    return taken;
  }

  String currentDate() {
    return isoNow().substring(0, DATE_CHARACTERS);
  }

  String currentTime() {
    return isoNow().substring(TIME_START, SECONDS_CHARACTERS);
  }

  String currentTimestamp() {
    return isoNow().substring(0, SECONDS_CHARACTERS);
  }

  /**
   * Returns an ID for the current transaction. The ID is a hash of the timestamp and the random
   * seed, which are the same for all statements of a transaction.
   */
  long transactionId() {
    variableUses++;
    long hash = (seed * 0x9E3779B97F4A7C15L + clockMillis) * 0xBF58476D1CE4E5B9L;
    return hash >>> (Long.SIZE - transactionIdBits);
  }

  /** Limits transaction IDs to 53 bits, which a JavaScript number holds exactly. */
  public void shortenTransactionIds() {
    transactionIdBits = 53;
  }

  /**
   * Sets how errors are handled in the triggers that record row changes for change feeds. If {@code
   * defer} is true, they do not fail the statement, and {@link #captureError} returns the first of
   * them. Also clears any saved error.
   */
  public void deferCaptureErrors(boolean defer) {
    defersCaptureErrors = defer;
    captureError = null;
  }

  /**
   * Saves the first error of a change feed's trigger, to be reported later. Returns false if errors
   * are not being deferred, so that the caller must raise it now.
   */
  boolean defer(String error) {
    if (defersCaptureErrors && captureError == null) {
      captureError = error;
    }
    return defersCaptureErrors;
  }

  /**
   * Returns the first error that occurred while a trigger was recording a row change in a change
   * feed, or null if no error was saved. Errors are saved only while they are being deferred. The
   * string includes the SQLSTATE.
   */
  public String captureError() {
    return captureError;
  }

  void countCapturedChanges(long count) {
    capturedChanges += count;
  }

  /**
   * Returns the number of rows written to change feeds on this connection. SQLite includes these
   * rows in {@code total_changes()}.
   */
  public long capturedChanges() {
    return capturedChanges;
  }

  interface Reading<T> {
    T get() throws SQLException;
  }

  /** Reads something that cannot change while a statement runs, once for all of its rows. */
  <T> T readOnce(Class<T> type, Reading<T> reading) throws SQLException {
    T value = type.cast(read.get(type));
    if (value == null) {
      value = reading.get();
      read.put(type, value);
    }
    return value;
  }

  HeldValues held() {
    return held;
  }

  CommandRandom random() {
    variableUses++;
    return random;
  }

  long lastInsertRowid() {
    return lastInsertRowid;
  }

  public long changes() {
    return changes;
  }

  public long totalChanges() {
    return totalChanges;
  }
}
