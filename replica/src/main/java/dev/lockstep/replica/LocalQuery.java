package dev.lockstep.replica;

import dev.lockstep.jdbc.spi.LocalReplica.Column;
import dev.lockstep.jdbc.spi.RemoteReason;
import dev.lockstep.sql.facts.bytecode.DateUse;
import dev.lockstep.sql.facts.bytecode.Program;
import dev.lockstep.sql.facts.rows.TableUse;
import dev.lockstep.sql.pipeline.OpenParameters;
import dev.lockstep.sql.pipeline.StatementCompiler;
import dev.lockstep.sql.pipeline.TextAnalysis;
import dev.lockstep.sql.pipeline.statement.Analysis;
import dev.lockstep.sql.pipeline.statement.AnalyzedStatement;
import dev.lockstep.sql.pipeline.statement.WaitClause;
import dev.lockstep.sql.runtime.connection.ScriptConnection;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.value.InvalidValueException;
import dev.lockstep.sql.runtime.value.SessionZone;
import dev.lockstep.sql.runtime.value.StoredTypeName;
import dev.lockstep.sql.runtime.value.TypedValues;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * A query whose result depends only on copied tables and its parameters. It is analysed, and
 * rewritten for the standard mode, by the same code as on a node. Thread-safe.
 */
final class LocalQuery {
  /**
   * Names that force a query to run on a node, because they may mean something else in the replica.
   * For example, a copied row may have a different rowid.
   */
  private static final Set<String> REMOTE_NAMES =
      Set.of("rowid", "_rowid_", "oid", "ctid", "dual", "information_schema");

  /**
   * Functions that force a query to run on a node, because they return the current time or random
   * values. Date functions such as {@code datetime()} are checked separately.
   */
  private static final List<String> REMOTE_FUNCTIONS =
      List.of(
          "current_date",
          "current_time",
          "current_timestamp",
          "random",
          "randomblob",
          "gen_random_uuid");

  /**
   * After a query exceeds the replica's time or size limit, it skips the replica for this long.
   * Otherwise every execution would first fail locally and then run again on a node.
   */
  private static final long BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * The maximum {@link QueryDepth}. SQLite compiles on the application's stack, and an overflow in
   * native code would end the process.
   */
  private static final int DEPTH_MAX = 500;

  private final AnalyzedStatement statement;

  /** Throws if a value needs the session's zone, so that a node answers. Null if there is none. */
  private final SessionZone zone;

  private final List<Column> columns;
  private final String warning;
  private volatile long remoteUntilNanos = System.nanoTime();

  private LocalQuery(AnalyzedStatement statement, boolean hasSessionZone) {
    this.zone = hasSessionZone ? new SessionZone(ScriptConnection.UNKNOWN_ZONE) : null;
    this.statement = statement;
    this.columns =
        IntStream.range(0, statement.columns().size())
            .mapToObj(i -> statement.mode().shown(statement.columns(), i))
            .map(column ->
                new Column(
                    column.label(),
                    column.table(),
                    StoredTypeName.forDriver(column.declaredType())))
            .toList();
    this.warning = String.join("; ", statement.mode().warnings());
  }

  /**
   * Checks cheaply, without compiling, whether an SQL string might run on the replica. It must be a
   * single query that mentions a copied table and uses nothing that needs a node, such as FOR
   * UPDATE.
   */
  static boolean isCandidate(String sql, Set<String> tables) {
    Words words = new Words(sql, ClientTokens.of(sql));
    boolean namesTable = false;
    for (int i = 0; i < words.size(); i++) {
      String name = SqlNames.lower(words.unquoted(i));
      if (REMOTE_NAMES.contains(name) || beginsRemoteClause(words, i)) {
        return false;
      }
      namesTable |= tables.contains(name);
    }
    return namesTable
        && QueryDepth.of(words) <= DEPTH_MAX
        && words.isOneOf(0, "SELECT", "WITH")
        && WaitClause.indexIn(sql, words.tokens()) < 0;
  }

  /**
   * Whether the SQL token at {@code index} starts something that only a node can run: a second
   * statement, or a lock clause such as FOR UPDATE.
   */
  private static boolean beginsRemoteClause(Words words, int index) {
    if (index + 1 == words.size()) {
      return false;
    }
    return words.isSymbol(index, ';')
        || (words.are(index, "FOR") && words.isOneOf(index + 1, "UPDATE", "SHARE", "NO", "KEY"));
  }

  /** Compiles a query against the replica's file. Returns empty if a node must run the query. */
  static Optional<LocalQuery> compile(String sql, Connection file, StatementCompiler compiler)
      throws SQLException {
    Analysis analysis;
    try {
      analysis = TextAnalysis.of(sql, file, compiler);
    } catch (StatementException | StackOverflowError e) {
      // Leave the query to a node. It may compile there, because a node has all tables and a larger
      // stack; if not, the node reports the authoritative error.
      return Optional.empty();
    }
    AnalyzedStatement statement = analysis.statements().get(0);
    // The replica's own catalog has only the copied tables, and may give them other OIDs.
    if (analysis.catalogDigest() != 0
        || statement.writes()
        || statement.program() != null
        || statement.ofTheNode()
        || statement.usesChanges()
        || statement.usesSettings()
        || statement.usesLastInsertRowid()
        || statement.dates() != DateUse.NONE) {
      return Optional.empty();
    }
    Set<String> tables = TableUse.of(statement.sql(), file).reads();
    Program program = Program.explain(file, statement.sql());
    return tables == null || tables.isEmpty() || REMOTE_FUNCTIONS.stream().anyMatch(program::calls)
        ? Optional.empty()
        : Optional.of(new LocalQuery(statement, compiler.isStandard()));
  }

  /** Returns the SQL for values that {@link #convert} has returned. */
  String sql(Object[] values) {
    return statement.chosenFor(List.<Object[]>of(values), /* isStep= */ false).sql();
  }

  /** See {@link OpenParameters#convertsText}. */
  boolean convertsText(OpenParameters open) {
    return open.convertsText(statement);
  }

  /** Whether a string of these bound types needs another conversion than {@link #convert} does. */
  boolean comparesStringWithDate(List<String> types) {
    return !statement.mode().parametersFor(types).equals(statement.mode().parameters());
  }

  List<Column> columns() {
    return columns;
  }

  String warning() {
    return warning;
  }

  /**
   * Validates the query's parameter values, and returns a copy converted to the types that the
   * standard SQL mode expects.
   *
   * @throws RemoteReadException if the parameters are invalid, so that the query is sent to a node
   */
  Object[] convert(Object[] parameters) throws RemoteReadException {
    if (parameters.length != statement.parameterCount()) {
      throw new RemoteReadException(RemoteReason.ERROR);
    }
    try {
      return TypedValues.convertRow(
          parameters, statement.mode().checks(), statement.mode().parameters(), zone);
    } catch (InvalidValueException | IllegalStateException e) {
      throw new RemoteReadException(RemoteReason.ERROR);
    }
  }

  boolean isBackingOff(long nowNanos) {
    return nowNanos - remoteUntilNanos < 0;
  }

  /**
   * Records that this query exceeded the replica's time or size limit, so that it bypasses the
   * replica for a while. Returns the exception that redirects the current execution to a node.
   */
  RemoteReadException exceededLimit() {
    remoteUntilNanos = System.nanoTime() + BACKOFF_NANOS;
    return new RemoteReadException(RemoteReason.LIMIT);
  }
}
