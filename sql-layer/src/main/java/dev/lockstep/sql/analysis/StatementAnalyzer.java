package dev.lockstep.sql.analysis;

import dev.lockstep.sql.connection.Cancellation;
import dev.lockstep.sql.connection.ScriptConnection;
import dev.lockstep.sql.connection.SqliteReader;
import dev.lockstep.sql.connection.SqliteWriter;
import dev.lockstep.sql.error.StatementException;
import dev.lockstep.sql.program.TableUse;
import dev.lockstep.sql.rows.KeyRange;
import dev.lockstep.sql.rows.RowAccess;
import dev.lockstep.sql.rows.RowAccesses;
import dev.lockstep.sql.rows.StatementRanges;
import dev.lockstep.sql.statement.Analysis;
import dev.lockstep.sql.statement.AnalyzedStatement;
import dev.lockstep.sql.statement.DescribedStatement;
import dev.lockstep.sql.statement.RequiredRights;
import dev.lockstep.sql.statement.RowLock;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.StatementKind;
import dev.lockstep.sql.text.StatementShape;
import dev.lockstep.sql.text.StatementSplitter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;

/**
 * Says what statements do, and refuses those that cannot be replicated. SQLite itself decides: the
 * statement is compiled with EXPLAIN on a read-only connection to the database file, and the
 * program is read. Answers are cached by schema version and text.
 *
 * <p>Safe for use by any number of threads.
 */
public final class StatementAnalyzer implements AutoCloseable {
  private final AnalysisPool pool = new AnalysisPool();
  private volatile AnalysisCache cache;

  private StatementAnalyzer() {}

  /** Opens read-only connections to the file, which must exist and be in WAL mode. */
  public static StatementAnalyzer open(Path file) throws SQLException {
    StatementAnalyzer analyzer = new StatementAnalyzer();
    analyzer.connect(file);
    return analyzer;
  }

  private void connect(Path file) throws SQLException {
    cache = new AnalysisCache(pool.open(file));
  }

  /** Of the schema that the remembered answers are about. */
  public int schemaVersion() {
    return cache.schemaVersion();
  }

  /** The known answer for the present schema, or null. Takes no lock: for event loops. */
  public Analysis cached(String sql) {
    return cache.get(sql);
  }

  /** As {@link #analyze(String, Patience)}, for somebody who waits as long as it takes. */
  public Analysis analyze(String sql) throws StatementException, SQLException {
    return analyze(sql, Cancellation.ENDLESS);
  }

  /**
   * The answer, computed and remembered if it was not known. May block on the disk, and takes time
   * in proportion to the text; ends soon after the patience.
   *
   * @throws StatementException if a statement is wrong or refused; nothing of the text may run.
   *     Also with 57014 if the patience is over, and with 53000 if there is too much to analyse.
   * @throws SQLException a fault of this node (see {@code SqlErrors.classify}), not of the text
   */
  public Analysis analyze(String sql, Cancellation patience)
      throws StatementException, SQLException {
    Analysis known = cached(sql);
    if (known != null) {
      return known;
    }
    AnalysisConnection.Result result =
        pool.use(sql.length(), patience, connection -> connection.analyze(sql));
    AnalysisCache present = cache;
    if (present.schemaVersion() == result.schemaVersion() && !changesAccess(result.analysis())) {
      present.put(sql, result.analysis());
    }
    return result.analysis();
  }

  /** What running the statement requires, if it is known; else null. For event loops. */
  public RequiredRights requiredIfKnown(AnalyzedStatement statement) {
    return cache.required(statement.sql());
  }

  /**
   * What running the statement requires, remembered as answers are. May block on the disk.
   *
   * @throws StatementException with 53000 if there is too much to analyse
   * @throws SQLException a fault of this node
   */
  public RequiredRights required(AnalyzedStatement statement)
      throws StatementException, SQLException {
    RequiredRights known = requiredIfKnown(statement);
    if (known != null) {
      return known;
    }
    AnalysisConnection.Required result =
        pool.use(
            statement.sql().length(),
            Cancellation.ENDLESS,
            connection -> connection.required(statement));
    AnalysisCache present = cache;
    if (present.schemaVersion() == result.schemaVersion() && statement.access() == null) {
      present.putRequired(statement.sql(), result.rights());
    }
    return result.rights();
  }

  /**
   * Whether a text changes the schema, by its words alone: so whoever may not do that is told
   * before any of it is analysed.
   */
  public static boolean defines(String sql) {
    for (String piece : StatementSplitter.split(sql)) {
      StatementShape shape = StatementShape.of(piece);
      if (shape.kind() == StatementKind.DDL && !AccessStatements.isMeantBy(shape)) {
        return true;
      }
    }
    return false;
  }

  /** The keys and numbers that a statement takes, if that is known; else null. For event loops. */
  public RowAccess rowAccessIfKnown(AnalyzedStatement statement) {
    boolean ofRowsAlone =
        (statement.kind() == StatementKind.QUERY || statement.kind() == StatementKind.DML)
            && !statement.usesLastInsertRowid()
            && !statement.usesChanges()
            && !statement.ofTheNode()
            && statement.sql().length() <= RowAccesses.CHARACTERS_MAX;
    return ofRowsAlone ? cache.rowAccess(statement.sql()) : RowAccess.UNKNOWN;
  }

  /**
   * The keys and numbers that a statement takes, remembered as answers are. May block on the disk.
   *
   * @throws SQLException a fault of this node
   */
  public RowAccess rowAccess(AnalyzedStatement statement) throws SQLException {
    RowAccess access = rowAccessIfKnown(statement);
    if (access != null) {
      return access;
    }
    AnalysisCache present = cache;
    try {
      access =
          pool.use(
              statement.sql().length(),
              Cancellation.ENDLESS,
              connection -> connection.rowAccess(statement, present.schemaVersion()));
    } catch (StatementException tooMuchToAnalyse) {
      return RowAccess.UNKNOWN;
    }
    if (access == null) {
      return RowAccess.UNKNOWN;
    }
    present.putRowAccess(statement.sql(), access);
    return access;
  }

  /** What a statement reads and changes, if that is known; else null. For event loops. */
  public StatementRanges rangesIfKnown(String sql) {
    return cache.ranges(sql);
  }

  /**
   * What a statement reads and changes, remembered as answers are. May block on the disk.
   *
   * @param sql one statement, as it stands in the log
   * @return {@link StatementRanges#OPAQUE} also if it does not compile, or the schema is changing
   * @throws SQLException a fault of this node
   */
  public StatementRanges ranges(String sql) throws SQLException {
    AnalysisCache present = cache;
    StatementRanges ranges = present.ranges(sql);
    if (ranges != null) {
      return ranges;
    }
    try {
      ranges =
          pool.use(
              sql.length(),
              Cancellation.ENDLESS,
              connection -> connection.ranges(sql, present.schemaVersion()));
    } catch (StatementException tooMuchToAnalyse) {
      return StatementRanges.OPAQUE;
    }
    if (ranges == null) {
      return StatementRanges.OPAQUE;
    }
    // The text of a statement about users may hold a password, which is not to be kept.
    if (!ranges.isOpaque() || !AccessStatements.isMeantBy(StatementShape.of(sql))) {
      present.putRanges(sql, ranges);
    }
    return ranges;
  }

  /**
   * The tables that a statement uses under one schema, remembered as answers are. May block on the
   * disk.
   *
   * @param sql one statement, as it stands in the log
   * @return {@link TableUse#UNKNOWN} also if it does not compile, or the file has another schema
   * @throws SQLException a fault of this node
   */
  public TableUse tableUse(String sql, int schemaVersion) throws SQLException {
    AnalysisCache present = cache;
    if (present.schemaVersion() != schemaVersion || sql.length() > TableUse.CHARACTERS_MAX) {
      return TableUse.UNKNOWN;
    }
    TableUse use = present.tableUse(sql);
    if (use != null) {
      return use;
    }
    try {
      use =
          pool.use(
              sql.length(),
              Cancellation.ENDLESS,
              connection -> connection.tableUse(sql, schemaVersion));
    } catch (StatementException tooMuchToAnalyse) {
      return TableUse.UNKNOWN;
    }
    if (use == null) {
      return TableUse.UNKNOWN;
    }
    present.putTableUse(sql, use);
    return use;
  }

  /**
   * The ranges of rows as a connection sees them, with all their columns. May block on the disk.
   *
   * @param keys rowids, or primary keys if the table has no rowids; those of no row are left out
   */
  public List<KeyRange> rowRanges(String table, List<Object[]> keys, ScriptConnection on)
      throws SQLException {
    return ranges("SELECT * FROM main." + SqlNames.quoted(table)).rows(null, keys, on);
  }

  /** The same of rows that a query with FOR UPDATE has named by values of its key's expression. */
  public List<KeyRange> rowRanges(RowLock.Key key, Collection<?> values, ScriptConnection on)
      throws SQLException {
    List<Object[]> keys = values.stream().map(key::columnValues).toList();
    return ranges("SELECT * FROM main." + SqlNames.quoted(key.table()))
        .rows(key.columns(), keys, on);
  }

  /** Its text may hold a password, which is not to be kept. */
  private static boolean changesAccess(Analysis analysis) {
    return analysis.statements().stream().anyMatch(statement -> statement.access() != null);
  }

  /**
   * As {@link #analyze}, but with the schema that the writer sees inside its open transaction: for
   * statements after DDL that is not committed. Not remembered. The caller owns the writer while
   * this runs; nothing is executed on it.
   */
  public Analysis analyzeWith(SqliteWriter writer, String sql)
      throws StatementException, SQLException {
    return TextAnalysis.of(sql, writer.connection(), new StatementCompiler(writer.connection()));
  }

  /**
   * As {@link #analyze}, under the schema of the state that a reader has pinned, which may be older
   * or newer than the present one here. Not remembered. The caller owns the reader.
   */
  public Analysis analyzeIn(SqliteReader reader, String sql)
      throws StatementException, SQLException {
    int schemaVersion = reader.begin();
    StatementCompiler compiler = new StatementCompiler(reader.connection());
    Analysis analysis = TextAnalysis.of(sql, reader.connection(), compiler);
    return analysis.withSchemaVersion(schemaVersion);
  }

  /** As {@link #describe}, under the schema that {@link #analyzeIn} sees. */
  public DescribedStatement describeIn(SqliteReader reader, String sql, int number)
      throws StatementException, SQLException {
    try (StatementDescriber describer = new StatementDescriber(reader.connection())) {
      return describer.describe(analyzeIn(reader, sql), number);
    }
  }

  /**
   * As {@link #required}, under the schema that {@link #analyzeIn} sees.
   *
   * @param schemaVersion of the state that the reader has pinned
   */
  public RequiredRights requiredIn(
      SqliteReader reader, int schemaVersion, AnalyzedStatement statement)
      throws StatementException, SQLException {
    if (cache.schemaVersion() == schemaVersion || reader.showsSystem()) {
      return required(statement);
    }
    try (AccessSchema schema = AccessSchema.of(reader.connection())) {
      return schema.required(statement);
    }
  }

  /**
   * The types of one statement of a text, remembered as answers are. May block on the disk, and
   * compute for some time: not for event loops.
   *
   * @param number which statement, from 0
   * @return null if the text has fewer
   * @throws StatementException if a statement of the text is wrong or refused
   * @throws SQLException a fault of this node
   */
  public DescribedStatement describe(String sql, int number)
      throws StatementException, SQLException {
    return describe(sql, number, Cancellation.ENDLESS);
  }

  /** The same, for as long as somebody waits. */
  public DescribedStatement describe(String sql, int number, Cancellation patience)
      throws StatementException, SQLException {
    DescribedStatement known = cache.descriptions().get(sql, number);
    if (known != null) {
      return known;
    }
    AnalysisConnection.Description result =
        pool.use(sql.length(), patience, connection -> connection.describe(sql, number));
    AnalysisCache present = cache;
    if (present.schemaVersion() == result.schemaVersion()) {
      present.descriptions().put(sql, number, result.statement());
    }
    return result.statement();
  }

  /**
   * What {@link #describe} needs, with the schema that {@link #analyzeWith} sees. The caller owns
   * the writer while this runs, and closes what it is given.
   */
  public SchemaDescriber describerWith(SqliteWriter writer, String sql)
      throws StatementException, SQLException {
    Analysis analysis = analyzeWith(writer, sql);
    return new SchemaDescriber(analysis, SchemaCopy.of(writer.connection()));
  }

  /**
   * Makes answers for other schema versions stale. To be called after DDL was committed, with
   * {@link SqliteWriter#schemaVersion()}.
   */
  public void schemaChanged(int schemaVersion) {
    synchronized (this) {
      if (cache.schemaVersion() != schemaVersion) {
        cache = new AnalysisCache(schemaVersion);
      }
    }
  }

  /**
   * Goes on with another file: after a snapshot was installed. Forgets all answers; waits until
   * analyses in progress have ended, and new ones wait. If the file cannot be opened, the analyzer
   * is closed.
   */
  public void reopen(Path file) throws SQLException {
    pool.closeConnections();
    try {
      connect(file);
    } catch (SQLException | RuntimeException | Error failure) {
      pool.end();
      throw failure;
    }
  }

  /** Gives back the connections when analyses in progress have ended; idempotent. */
  @Override
  public void close() throws SQLException {
    pool.close();
  }
}
