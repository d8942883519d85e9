package dev.lockstep.server.execute;

import com.google.common.base.Ascii;
import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.Notice;
import dev.lockstep.protocol.StatementResult;
import dev.lockstep.server.command.StatementCommand;
import dev.lockstep.server.command.StatementCommand.Kind;
import dev.lockstep.server.command.StatementCommand.Rows;
import dev.lockstep.server.state.SchemaAccess;
import dev.lockstep.server.state.SessionValues;
import dev.lockstep.sql.file.IndexedDates;
import dev.lockstep.sql.pipeline.statement.ColumnInfo;
import dev.lockstep.sql.pipeline.statement.ResultColumns;
import dev.lockstep.sql.runtime.FirstFormat;
import dev.lockstep.sql.runtime.connection.GreatestRowid;
import dev.lockstep.sql.runtime.connection.InsertedRowids;
import dev.lockstep.sql.runtime.connection.ScriptConnection;
import dev.lockstep.sql.runtime.connection.SqliteReader;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.connection.Stepping;
import dev.lockstep.sql.runtime.error.SqlState;
import dev.lockstep.sql.runtime.function.DateFunction;
import dev.lockstep.sql.runtime.function.TakenNumbers;
import dev.lockstep.sql.runtime.routine.RoutineProgram;
import dev.lockstep.sql.runtime.trigger.RowEvents;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.syntax.text.RandomNames;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Executes one SQL statement, once for each set of parameter values, and encodes its result. */
public final class StatementRunner {
  private static final int KNOWN_COLUMNS_MAX = 512;

  /**
   * Restoring a client's {@code changes()} value of n takes a dummy write of n rows. Above this
   * value, the runner first checks whether the schema needs {@code changes()} at all. Up to this
   * value, the dummy write costs no more than that check.
   */
  private static final int FEW_CHANGES = 200;

  /**
   * Parameters larger than this are cleared after execution, so that a cached statement does not
   * retain them.
   */
  private static final int LARGE_BYTES = 16 << 10;

  private static final int NOTICES_MAX = 100;

  private final SchemaAccess schema;
  private final ScriptConnection connection;

  /**
   * Detects rows with the maximum possible rowid, which are forbidden; null on a read-only
   * connection.
   */
  private final GreatestRowid rowids;

  private final InsertedRowids inserted;

  /**
   * The helper that makes SQLite load the configuration of its full-text search tables before a
   * write runs. Null on a read-only connection.
   */
  private final FullTextSettings fullText;

  /** Null on a read-only connection. */
  private final Violations violations;

  private RowSink sink = RowSink.NOWHERE;

  /**
   * Whether a schema object, such as a trigger, may call a session-dependent function like {@code
   * changes()}; null if not yet known.
   */
  private Boolean schemaUsesSession;

  private IndexedDates indexedDates;

  /** An LRU cache of result columns by SQL string. Entries stay valid until the schema changes. */
  private final Map<String, List<Column>> knownColumns =
      new LinkedHashMap<>(64, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, List<Column>> eldest) {
          return size() > KNOWN_COLUMNS_MAX;
        }
      };

  /** Creates a runner that executes only queries, on a read-only connection. */
  public StatementRunner(SqliteReader reader) {
    this(reader, new ReaderSchema(reader), null, null, null);
  }

  /** Creates a runner that executes any statement, on the write connection. */
  public StatementRunner(SqliteWriter writer, SchemaAccess schema) {
    this(
        writer,
        schema,
        new GreatestRowid(writer),
        new InsertedRowids(writer),
        new FullTextSettings(writer));
  }

  private StatementRunner(
      ScriptConnection connection,
      SchemaAccess schema,
      GreatestRowid rowids,
      InsertedRowids inserted,
      FullTextSettings fullText) {
    this.fullText = fullText;
    this.connection = connection;
    this.violations = connection instanceof SqliteWriter writer ? new Violations(writer) : null;
    this.schema = schema;
    this.rowids = rowids;
    this.inserted = inserted;
  }

  /**
   * Tracks the execution of the statements of one autocommit command, or of one client request
   * within a transaction.
   */
  public static final class Run {
    private final ScriptContext script;
    private final int resultBytesMax;
    private final boolean careful;
    private long totalChangesBefore;
    private int bytes;
    private int statement = -1;
    private int row;
    private String warning = "";
    private String notices = "";
    private int noticeCount;

    /** The number of the statement within its program, or -1 outside programs. */
    private long part = -1;

    private Run(ScriptContext script, int resultBytesMax, long totalChanges, boolean careful) {
      this.script = script;
      this.careful = careful;
      this.resultBytesMax = resultBytesMax;
      this.totalChangesBefore = totalChanges;
    }

    /**
     * Advances the statement index, so that a subsequent failure is attributed to the statement
     * that is starting.
     */
    void advance() {
      statement++;
      row = 0;
    }

    /** Adds a warning to the result, unless it is empty. */
    void warn(String message) {
      if (!message.isEmpty()) {
        warning = warning.isEmpty() ? message : warning + "; " + message;
      }
    }

    /** Adds a notice to the result, unless it has too many. */
    void notice(Notice notice) {
      if (noticeCount < NOTICES_MAX && notices.length() < Notice.TEXT_CHARACTERS_MAX) {
        noticeCount++;
        notices =
            Ascii.truncate(Notice.join(notices, notice.text()), Notice.TEXT_CHARACTERS_MAX, "…");
      }
    }

    /** Returns the warnings, followed by the notices. */
    public String warning() {
      return Notice.join(warning, notices);
    }

    /** Begins the run of one statement of a program, whose rows do not go to the client. */
    Run forPart(long number) {
      Run inner = new Run(script, ProgramMemory.ROWS_BYTES_MAX, totalChangesBefore, careful);
      inner.part = number;
      return inner;
    }

    boolean isPart() {
      return part >= 0;
    }

    int bytesLeft() {
      return resultBytesMax - bytes;
    }

    void returned(int moreBytes) {
      bytes += moreBytes;
    }

    StatementRefused resultTooLarge() {
      return isPart() ? ProgramMemory.exceeded() : StatementRefused.resultTooLarge(resultBytesMax);
    }

    ScriptContext script() {
      return script;
    }

    /**
     * Returns the value of SQLite's {@code total_changes()} at the start of the current statement.
     */
    long totalChangesBefore() {
      return totalChangesBefore;
    }

    /** The statement in progress, counted from 0. */
    int statement() {
      return Math.max(0, statement);
    }

    /** Returns the zero-based index of the parameter row being executed. */
    int row() {
      return row;
    }
  }

  public Run begin(ScriptContext script, int resultBytesMax, long totalChanges) {
    return new Run(script, resultBytesMax, totalChanges, false);
  }

  /**
   * Begins a slower run in which temporary triggers detect any use of the largest possible rowid,
   * which is forbidden. Used when a normal run could not rule that out and threw {@link
   * RowidCheckNeeded}.
   */
  Run beginCarefully(ScriptContext script, int resultBytesMax, long totalChanges) {
    return new Run(script, resultBytesMax, totalChanges, true);
  }

  /**
   * Sets the destination for the rows of results that are streamed, because they may be too large
   * for memory.
   */
  public void sendRowsTo(RowSink newSink) {
    sink = newSink;
  }

  public StatementResult run(StatementCommand command, Run run)
      throws SQLException, StatementRefused, RowidCheckNeeded {
    if (command.isProgram()) {
      return runProgram(command, run, this::run, null, null);
    }
    run.advance();
    if (command.kind() == Kind.CHANGE) {
      return runChange(command, run);
    }
    restoreSessionValues(command, false, run);
    if (command.kind() == Kind.DEFINITION) {
      schema.defining();
    }
    StatementResult result = runWithNumbers(command, null, run);
    if (command.kind() == Kind.DEFINITION
        || (command.kind() == Kind.SAVEPOINT && schema.isBeingDefined())) {
      schemaMayHaveChanged();
    }
    if (command.kind() == Kind.DEFINITION) {
      // Reject a foreign key that refers to a virtual table's internal (shadow) table. Checking
      // during analysis is not enough, because the virtual table may have been created since.
      String table = schema.referringToShadowTable();
      if (table != null) {
        throw StatementRefused.refersToShadowTable(table);
      }
    }
    return result;
  }

  /**
   * Runs a program once for each row of parameters. Each run counts as one statement.
   *
   * @param savepoints null if the program only reads
   */
  StatementResult runProgram(
      StatementCommand command,
      Run run,
      ProgramStatements.Runner runner,
      BlockSavepoints savepoints,
      RowEvents rowEvents)
      throws SQLException, StatementRefused, RowidCheckNeeded {
    run.advance();
    RoutineProgram program = RoutineProgram.parse(command.call().sql());
    SessionValues values = run.script.values();
    run.script.setValues(values.with(CurrentValues.before(command, values.taken())));
    ReturnedRows returned = new ReturnedRows(command, run, sink);
    long[] updateCounts = new long[command.call().parameterRows().size()];
    int row = 0;
    for (Object[] parameters : command.call().parameterRows()) {
      run.row = row;
      run.script.nextStatement();
      ProgramStatements parts = new ProgramStatements(command, run, runner, savepoints);
      StatementResult result =
          new Interpreter(program, parts, connection, rowEvents, run).run(parameters);
      updateCounts[row++] = result.updateCounts()[0];
      if (result.rows() != null && command.rows() != Rows.NONE) {
        returned.add(result.rows());
      }
    }
    StatementResult.RowSet rows = returned.toRowSet();
    return rows != null && command.kind() == Kind.QUERY
        ? StatementResult.ofRows(rows)
        : new StatementResult(updateCounts, rows);
  }

  /**
   * Makes {@code last_insert_rowid()}, {@code changes()} and {@code total_changes()} return this
   * client's values on the shared SQLite connection. This is skipped if the statement cannot call
   * them, because setting {@code changes()} to n takes a dummy write of n rows.
   *
   * @param needsRowid whether the caller will read {@code last_insert_rowid()} after the statement,
   *     so that it must be restored in any case
   */
  private void restoreSessionValues(StatementCommand command, boolean needsRowid, Run run)
      throws SQLException {
    SessionValues values = run.script.values();
    String text = command.call().sql().toLowerCase(Locale.ROOT);
    if (text.contains("changes") || schemaMayUse(values)) {
      connection.setSession(values.lastInsertRowid(), values.changes(), values.totalChanges());
    } else if (needsRowid || text.contains("last_insert_rowid")) {
      connection.setLastInsertRowid(values.lastInsertRowid());
    }
    run.totalChangesBefore = connection.totalChanges();
  }

  /**
   * Returns whether a schema object, such as a trigger, may call a session-dependent function like
   * {@code changes()}. The answer is not cached while there is uncommitted DDL.
   */
  private boolean schemaMayUse(SessionValues values) throws SQLException {
    if (schema.isBeingDefined()) {
      schemaUsesSession = null;
      return values.changes() <= FEW_CHANGES || schema.schemaUsesSession();
    }
    if (schemaUsesSession == null) {
      schemaUsesSession = schema.schemaUsesSession();
    }
    return schemaUsesSession;
  }

  private StatementResult runChange(StatementCommand command, Run run)
      throws SQLException, StatementRefused, RowidCheckNeeded {
    String sql = command.call().sql();
    fullText.readBefore(sql);
    boolean mayInsert = mayInsert(sql);
    RowidWatch watch = new RowidWatch(rowids, connection, command, mayInsert, run.careful);
    try {
      // Set up the check for the maximum rowid before restoring the session's change counters. The
      // setup runs SQL of its own, which would alter the restored counters.
      watch.begin();
      boolean followsChanges = mayInsert && inserted.followsChanges(sql);
      restoreSessionValues(command, mayInsert && !followsChanges, run);
      watch.count(run.script.values().lastInsertRowid(), followsChanges, inserted.appends(sql));
      StatementResult result = runWithNumbers(command, watch, run);
      SessionValues values = run.script.values();
      long total = connection.totalChanges();
      long[] updateCounts = result.updateCounts();
      run.script.setValues(
          new SessionValues(
              watch.lastInsertRowid(),
              updateCounts[updateCounts.length - 1],
              values.totalChanges() + total - run.totalChangesBefore,
              CurrentValues.after(sql, result, watch.lastInsertRowid(), run.script)));
      run.totalChangesBefore = total;
      return result;
    } catch (SQLException e) {
      throw watch.failed(e);
    } catch (StatementRefused e) {
      watch.refused();
      throw e;
    } finally {
      watch.end();
    }
  }

  /**
   * Lends the connection the time zone, and what {@code currval()} knows, while a statement runs.
   */
  private StatementResult runWithNumbers(StatementCommand command, RowidWatch watch, Run run)
      throws SQLException, StatementRefused {
    SessionValues values = run.script.values();
    connection.swapTakenNumbers(CurrentValues.before(command, values.taken()));
    try {
      return runRows(command, watch, run);
    } finally {
      run.script.setValues(values.with(connection.swapTakenNumbers(TakenNumbers.NONE)));
      // SQLite may read the time zone when it only compiles a statement, as the analysis does.
      connection.setZone(null);
    }
  }

  private StatementResult runRows(StatementCommand command, RowidWatch watch, Run run)
      throws SQLException, StatementRefused {
    List<Object[]> parameterRows = command.call().parameterRows();
    boolean query = command.kind() == Kind.QUERY;
    long[] updateCounts = new long[query ? 0 : parameterRows.size()];
    ReturnedRows returned =
        command.rows() == Rows.NONE ? null : new ReturnedRows(command, run, sink);
    command.session().applyTo(connection);
    WriteObserver observer = run.script.writeObserver();
    Iterator<Object[]> rows = parameterRows.iterator();
    for (int i = 0; rows.hasNext(); i++) {
      run.row = i;
      Object[] parameters = rows.next();
      PreparedStatement statement = connection.prepare(command.call().sql());
      beginStatement(run);
      checkCount(statement, parameters);
      connection.checkTransaction();
      if (observer != null) {
        observer.beforeExecution();
      }
      connection.countOperations(true);
      connection.deferCaptureErrors(command.kind() == Kind.CHANGE);
      connection.setSql(command.call().sql());
      try {
        execute(command.call().sql(), statement, parameters, returned);
        InvalidValueException refusal = connection.captureError();
        if (refusal != null) {
          throw new StatementRefused(refusal.sqlState(), refusal.getMessage());
        }
      } catch (SQLException e) {
        SQLException cause = connection.causeOf(e);
        try {
          noteViolation(cause, command, parameters, run);
        } finally {
          if (!query) {
            // A failed write may roll back on all replicas alike, as with an exhausted counter.
            connection.forgetRollbacks();
          }
        }
        throw cause;
      } finally {
        connection.setSql("");
        connection.deferCaptureErrors(false);
        connection.countOperations(false);
      }
      if (RowEncoder.bytesOf(parameters) > LARGE_BYTES) {
        statement.clearParameters();
      }
      if (watch != null) {
        updateCounts[i] = connection.changes();
        watch.executed(updateCounts[i]);
      }
      if (observer != null) {
        observer.executed(command);
      }
    }
    return new StatementResult(updateCounts, returned == null ? null : returned.toRowSet());
  }

  private void noteViolation(
      SQLException failure, StatementCommand command, Object[] parameters, Run run)
      throws SQLException {
    ScriptContext script = run.script;
    if (command.kind() == Kind.CHANGE && !script.isReplay) {
      connection.countOperations(false);
      Runnable rewind = script.openBlocks > 0 ? null : () -> rewind(run);
      script.violation = violations.of(failure, command.call().sql(), parameters, rewind);
    }
  }

  private void beginStatement(Run run) {
    if (!run.isPart()) {
      run.script.nextStatement();
    }
    rewind(run);
  }

  /** Sets the clock and the random numbers to the beginning of the current statement. */
  private void rewind(Run run) {
    ScriptContext script = run.script;
    connection.beginStatement(script.clock(), script.seed(), script.statementsRun() - 1);
    if (run.isPart()) {
      connection.beginPart(run.part);
    }
  }

  private void execute(
      String sql, PreparedStatement statement, Object[] parameters, ReturnedRows returned)
      throws SQLException, StatementRefused {
    boolean onRow = Stepping.start(statement, parameters);
    if (!onRow && returned == null) {
      return;
    }
    try {
      if (returned == null) {
        drain(statement);
      } else if (Stepping.columnCount(statement) > 0) {
        returned.add(columns(statement, sql), statement, onRow);
      }
    } finally {
      Stepping.reset(statement);
    }
  }

  /**
   * Returns whether a write may change {@code last_insert_rowid()}. It cannot if it starts with U
   * or D: UPDATE and DELETE leave that value unchanged, even if their triggers insert rows.
   */
  public static boolean mayInsert(String sql) {
    char first = sql.isEmpty() ? ' ' : sql.charAt(0);
    return first != 'U' && first != 'u' && first != 'D' && first != 'd';
  }

  private static void checkCount(PreparedStatement statement, Object[] parameters)
      throws SQLException, StatementRefused {
    int expected = statement.getParameterMetaData().getParameterCount();
    if (expected != parameters.length) {
      throw new StatementRefused(
          SqlState.WRONG_PARAMETER_COUNT.code(),
          parameters.length + " parameters for a statement that takes " + expected);
    }
  }

  /**
   * Reads and discards the remaining rows. A statement with RETURNING takes full effect only once
   * all its rows are read.
   */
  private static void drain(PreparedStatement statement) throws SQLException {
    while (Stepping.next(statement)) {
      // Discard the rows.
    }
  }

  /** Fails if the write that has just run has left {@code 'now'} where an index reads a date. */
  void checkIndexedDates(StatementCommand write, SqliteWriter writer)
      throws SQLException, StatementRefused {
    Set<DateFunction> clockReaders = writer.takeClockReaders();
    if (clockReaders.isEmpty()) {
      return;
    }
    if (indexedDates == null) {
      indexedDates = new IndexedDates(writer.connection());
    }
    String table =
        indexedDates.tableWithNow(write.call().sql(), write.call().parameterRows(), clockReaders);
    if (table != null) {
      throw new StatementRefused(
          SqlState.INVALID_OBJECT_DEFINITION.code(),
          "an index of "
              + table
              + " reads a date from a value such as 'now'; store the time itself in all its rows");
    }
  }

  /** Clears schema caches. Call after DDL and after its rollback. */
  void schemaMayHaveChanged() {
    knownColumns.clear();
    if (violations != null) {
      violations.schemaMayHaveChanged();
    }
    indexedDates = null;
    schemaUsesSession = null;
    if (rowids != null && schema.isBeingDefined()) {
      rowids.schemaMayHaveChanged();
      inserted.schemaMayHaveChanged();
      fullText.schemaMayHaveChanged();
    }
  }

  private List<Column> columns(PreparedStatement statement, String sql) throws SQLException {
    List<Column> columns = knownColumns.get(sql);
    if (columns == null) {
      columns = columnsOf(ResultColumns.of(statement));
      if (columns.stream().anyMatch(column -> RandomNames.mayBeIn(column.label()))) {
        // Not cached, because the labels depend on the format.
        return schema.hasAgreedOn(FirstFormat.NUMBERED_COLUMNS)
            ? columnsOf(ResultColumns.withFixedLabels(statement, sql))
            : columns;
      }
      knownColumns.put(sql, columns);
    }
    return columns;
  }

  private static List<Column> columnsOf(List<ColumnInfo> infos) {
    return infos.stream()
        .map(info -> new Column(info.label(), info.table(), info.declaredType()))
        .toList();
  }
}
