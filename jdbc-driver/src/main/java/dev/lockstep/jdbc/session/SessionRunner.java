package dev.lockstep.jdbc.session;

import dev.lockstep.jdbc.cache.SqlTraits;
import dev.lockstep.jdbc.client.ClusterClient;
import dev.lockstep.jdbc.client.Execution;
import dev.lockstep.jdbc.client.ExecutionRequest;
import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.session.SessionScript.Piece;
import dev.lockstep.jdbc.session.SessionStatement.Assignment;
import dev.lockstep.jdbc.session.SessionStatement.Call;
import dev.lockstep.jdbc.session.SessionStatement.Function;
import dev.lockstep.jdbc.text.SqlText;
import dev.lockstep.jdbc.text.StatementTexts;
import dev.lockstep.jdbc.text.TransactionControl;
import dev.lockstep.protocol.Column;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.Timeouts;
import dev.lockstep.protocol.ZoneNames;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/** Executes a connection's {@link SessionStatement}s, also within scripts. Not thread-safe. */
final class SessionRunner {

  private static final String STATEMENT_TIMEOUT = "statement_timeout";

  /** The settings that the driver gives their effect, besides the custom ones. */
  private static final Set<String> OWN =
      Set.of(
          SessionSettings.SEARCH_PATH,
          SessionSettings.ROLE,
          SessionSettings.TIME_ZONE,
          SessionSettings.LOCK_TIMEOUT,
          STATEMENT_TIMEOUT);

  /** The settings whose value stays as it is when a node accepts a SET. */
  private static final Pattern CONSTANT =
      Pattern.compile(
          "client_encoding|datestyle|standard_conforming_strings|timezone|\\w+_timeout|\\w*transaction_(isolation|read_only)");

  private static final Pattern NAME =
      Pattern.compile("[\\p{L}_][\\p{L}\\w$]*(\\.[\\p{L}_][\\p{L}\\w$]*)*");

  private final SessionTransactions transactions;
  private final ClusterClient client;
  private final ConnectionSession session;

  SessionRunner(SessionTransactions transactions, ClusterClient client, ConnectionSession session) {
    this.transactions = transactions;
    this.client = client;
    this.session = session;
  }

  /** Returns the request with the session's settings, and within its statement timeout. */
  ExecutionRequest withSettings(ExecutionRequest request) {
    String trialRole = request.settings().get(SessionSettings.ROLE);
    SessionSettings settings =
        trialRole == null
            ? session.changed()
            : session.changed().with(SessionSettings.ROLE, trialRole);
    return request.with(settings).within(Timeouts.millis(settings.get(STATEMENT_TIMEOUT)));
  }

  /** Executes a request that changes the session. Returns null for any other request. */
  Execution execute(ExecutionRequest request) throws SQLException {
    if (!transactions.isStandardMode()) {
      return null;
    }
    for (StatementCall call : request.calls()) {
      if (!SqlTraits.of(call.sql()).mayChangeSession()) {
        continue;
      }
      List<Piece> pieces = SessionScript.piecesOf(call.sql());
      boolean isBatch = request.calls().size() > 1 || call.parameterRows().size() > 1;
      if (!isBatch && pieces.size() == 1 && pieces.get(0).statement() != null) {
        return execute(request, pieces.get(0).statement());
      } else if (pieces.stream().anyMatch(piece -> hasEffect(piece.statement()))) {
        if (isBatch) {
          throw DriverSqlState.NOT_SUPPORTED.exception(
              "a batch cannot change a setting or an advisory lock; execute that statement alone");
        }
        return executeScript(request, pieces);
      } else if (!isBatch
          && pieces.size() > 1
          && SessionScript.controlsTransactions(pieces, mayBeOneTransaction(call))) {
        return executeScript(request, pieces);
      }
    }
    return null;
  }

  /** A node takes BEGIN and COMMIT around a text, but not around the calls of a split one. */
  private boolean mayBeOneTransaction(StatementCall call) {
    return !transactions.isTransactional() && !StatementTexts.needsSplit(call);
  }

  /** Without an effect, a script stays one request, and the node skips the statement. */
  private boolean hasEffect(SessionStatement statement) {
    if (statement instanceof Assignment set) {
      boolean isNoTimeout = set.name().endsWith("_timeout") && Timeouts.millis(set.value()) == 0;
      return session.changed().get(set.name()) != null
          || SettingScopes.isCustom(set.name())
          || (isOwn(set.name()) && !isNoTimeout);
    }
    return statement != null;
  }

  /** Whether the driver gives the setting its effect. A node judges the others. */
  private boolean isOwn(String name) {
    return SettingScopes.isCustom(name) || OWN.contains(name);
  }

  /**
   * Runs the pieces in order. As in PostgreSQL, those outside a transaction form an implicit one,
   * which a COMMIT or ROLLBACK ends and a BEGIN takes over.
   */
  private Execution executeScript(ExecutionRequest request, List<Piece> pieces)
      throws SQLException {
    List<StatementCall> calls = shareOut(request, pieces.stream().map(Piece::sql).toList());
    List<Execution> executions = new ArrayList<>();
    boolean isImplicit = false;
    boolean hasBegun = false;
    try {
      for (int i = 0; i < calls.size(); i++) {
        TransactionControl control = pieces.get(i).control();
        if (control == null && !transactions.isTransactional()) {
          transactions.control(TransactionControl.BEGIN);
          isImplicit = true;
        }
        boolean takesOver = isImplicit && control == TransactionControl.BEGIN;
        isImplicit &= control == null;
        hasBegun &= control == null || control == TransactionControl.BEGIN;
        executions.add(
            takesOver
                ? Execution.ofNothing(request)
                : transactions.execute(request.with(Expectation.ANY, calls.get(i))));
        hasBegun |= control == null || control == TransactionControl.BEGIN;
      }
      checkResults(request, Execution.concat(executions).countResultSets());
    } catch (SQLException e) {
      undo(e, isImplicit, hasBegun);
      throw e;
    }
    if (isImplicit) {
      transactions.control(TransactionControl.COMMIT);
    }
    return Execution.concat(executions);
  }

  private void undo(SQLException reason, boolean isImplicit, boolean hasBegun) {
    try {
      if (isImplicit) {
        transactions.control(TransactionControl.ROLLBACK);
      } else if (hasBegun && transactions.isTransactional()) {
        // A text is atomic, so an open transaction must not commit its earlier parts.
        client.requireRollback(reason);
      }
    } catch (SQLException e) {
      reason.addSuppressed(e);
    }
  }

  private static List<StatementCall> shareOut(ExecutionRequest request, List<String> parts)
      throws SQLException {
    List<StatementCall> calls = StatementTexts.shareOut(request.calls().get(0), parts);
    if (calls == null) {
      throw DriverSqlState.PARAMETER_MISSING.exception(
          "each parameter of a text that changes the session needs its own ? and value");
    }
    return calls;
  }

  private static void checkResults(ExecutionRequest request, long resultSets) throws SQLException {
    if (request.expectation() == Expectation.COUNT && resultSets > 0) {
      throw DriverSqlState.WRONG_KIND_OF_RESULT.exception(
          "A result was returned when none was expected.");
    } else if (request.expectation() == Expectation.ROWS && resultSets != 1) {
      throw DriverSqlState.WRONG_KIND_OF_RESULT.exception(
          resultSets == 0
              ? "No results were returned by the query."
              : "Multiple ResultSets were returned by the query.");
    }
  }

  private Execution execute(ExecutionRequest request, SessionStatement statement)
      throws SQLException {
    client.checkTransactionNotEnded();
    if (statement instanceof SessionStatement.Calls select) {
      checkResults(request, 1);
      return select(request, select.calls());
    } else if (statement instanceof SessionStatement.RowCalls select) {
      checkResults(request, 1);
      try {
        return advisoryCalls(request, new ArrayList<>()).select(select);
      } finally {
        endStatement();
      }
    }
    checkResults(request, 0);
    if (statement instanceof Assignment set) {
      return assign(request, set);
    } else if (!((SessionStatement.ResetAll) statement).discards()) {
      session.resetAll(transactions.isTransactional());
    } else if (transactions.isTransactional()) {
      throw DriverSqlState.WRONG_TRANSACTION_STATE.exception(
          "DISCARD ALL cannot run inside a transaction block");
    } else {
      session.discard();
    }
    return Execution.ofNothing(request);
  }

  private Execution assign(ExecutionRequest request, Assignment set) throws SQLException {
    String value =
        set.isEscaped()
            ? (String) query(request, new StatementCall("SELECT " + set.value()))[0]
            : set.value();
    checkRole(request, set.name(), value);
    boolean isReset = value == null && session.changed().get(set.name()) != null;
    Execution execution =
        isOwn(set.name()) || isReset ? Execution.ofNothing(request) : transactions.send(request);
    keep(set.name(), value, set.isLocal());
    if (set.isLocal() && !transactions.isTransactional()) {
      transactions.warn(
          new SQLWarning(
              "SET LOCAL can only be used in transaction blocks",
              DriverSqlState.NO_TRANSACTION.code()));
    }
    return execution;
  }

  /** Lets a node say whether the session may take a role. Older nodes would ignore the setting. */
  private void checkRole(ExecutionRequest request, String name, String role) throws SQLException {
    if (!name.equals(SessionSettings.ROLE) || role == null || role.equals("none")) {
      return;
    }
    ExecutionRequest asRole = request.with(SessionSettings.NONE.with(SessionSettings.ROLE, role));
    if (!role.equals(query(asRole, new StatementCall("SELECT current_user"))[0])) {
      throw DriverSqlState.NOT_SUPPORTED.exception("SET ROLE needs a newer version on the nodes");
    }
  }

  /** Keeps a value, and returns it as SHOW gives it. */
  private String keep(String name, String value, boolean isLocal) throws SQLException {
    if (value != null && !isOwn(name) && CONSTANT.matcher(name).matches()) {
      return value;
    } else if (name.startsWith("lockstep.")) {
      throw DriverSqlState.INVALID_ARGUMENT.exception("the setting " + name + " cannot be changed");
    }
    String shown = value == null ? session.defaultOf(name) : canonical(name, value);
    session.set(name, shown, isLocal, transactions.isTransactional());
    return shown;
  }

  private static String canonical(String name, String value) throws SQLException {
    String shown =
        switch (name) {
          case SessionSettings.TIME_ZONE -> ZoneNames.canonical(value);
          case SessionSettings.LOCK_TIMEOUT, STATEMENT_TIMEOUT -> Timeouts.canonical(value);
          default -> value;
        };
    if (shown == null) {
      throw DriverSqlState.INVALID_ARGUMENT.exception(
          "invalid value for parameter \"" + name + "\": \"" + value + "\"");
    }
    return shown;
  }

  private Execution select(ExecutionRequest request, List<Call> calls) throws SQLException {
    List<StatementCall> queries =
        shareOut(request, calls.stream().map(SessionArguments::query).toList());
    List<Column> columns = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    AdvisoryCalls advisory = advisoryCalls(request, warnings);
    Object[] row = new Object[calls.size()];
    try {
      for (int i = 0; i < row.length; i++) {
        Call call = calls.get(i);
        Object[] known = SessionArguments.known(call, queries.get(i).parameterRows().get(0));
        Object[] arguments = known != null ? known : query(request, queries.get(i));
        Object result =
            call.function() == Function.SET_CONFIG
                ? setConfig(request, arguments, warnings)
                : advisory.call(call.function(), Arrays.asList(arguments));
        row[i] = call.cell(result);
        columns.add(call.column());
      }
    } finally {
      endStatement();
    }
    return Execution.ofRow(request, columns, row, String.join("; ", warnings));
  }

  private AdvisoryCalls advisoryCalls(ExecutionRequest request, List<String> warnings) {
    return new AdvisoryCalls(transactions, client, withSettings(request), warnings);
  }

  /** In autocommit mode, the locks of a transaction end with the statement. */
  private void endStatement() {
    if (!transactions.isTransactional()) {
      client.advisoryLocks().releaseSince(0);
    }
  }

  private Object[] query(ExecutionRequest request, StatementCall query) throws SQLException {
    return transactions.send(request.with(Expectation.ROWS, query)).firstRow();
  }

  private Object setConfig(ExecutionRequest request, Object[] arguments, List<String> warnings)
      throws SQLException {
    if (!(arguments[0] instanceof String written) || !NAME.matcher(written).matches()) {
      throw DriverSqlState.INVALID_ARGUMENT.exception(
          "invalid configuration parameter name \"" + arguments[0] + "\"");
    }
    String name = SqlText.folded(written);
    String value = (String) arguments[1];
    checkRole(request, name, value);
    if (!isOwn(name)) {
      String literal = value == null ? "DEFAULT" : "'" + value.replace("'", "''") + "'";
      StatementCall set = new StatementCall("SET " + name + " TO " + literal);
      warnings.add(transactions.send(request.with(Expectation.ANY, set)).warning());
    }
    String shown = keep(name, value, Objects.equals(arguments[2], 1L));
    if (shown != null || SettingScopes.isCustom(name)) {
      return Objects.requireNonNullElse(shown, "");
    }
    return query(request, new StatementCall("SELECT current_setting('" + name + "', TRUE)"))[0];
  }
}
