package dev.lockstep.jdbc.session;

import dev.lockstep.jdbc.error.DriverSqlState;
import dev.lockstep.jdbc.metadata.DriverSqlToken;
import dev.lockstep.protocol.Isolation;
import dev.lockstep.protocol.StatementCall;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An SQL statement that sets or shows the isolation level or access mode, in PostgreSQL's syntax.
 * The driver executes it, because the level belongs to the connection and must survive a failover.
 *
 * @param level the level that the statement names, or null. If it names no access mode either, null
 *     means the default
 * @param readOnly whether it says READ ONLY or READ WRITE; null if it says neither
 * @param label the name of the column that shows the level, or null
 */
record IsolationStatement(Kind kind, Isolation level, Boolean readOnly, String label) {
  enum Kind {
    BEGIN,
    SET_TRANSACTION,
    SET_SESSION,
    SHOW_TRANSACTION,
    SHOW_SESSION
  }

  // The patterns match tokens in lower case, without quotes, separated by one blank.
  private static final String LEVEL =
      "(?<level>serializable|repeatable read|read (?:un)?committed)";
  private static final String MODES =
      "(?=.* (?:isolation|read) )(?: (?:isolation level "
          + LEVEL
          + "|read (?<access>only|write)|(?:not )?deferrable)(?: ,(?= ))?){1,3}";
  private static final String SETTING = "(?<default>default_)?transaction_isolation";
  private static final String START = "(?:begin(?: work| transaction)?|start transaction)";

  private static final Pattern BEGIN = Pattern.compile(START + "(?:" + MODES + ")?");
  private static final Pattern SET_MODES =
      Pattern.compile(
          "set (?:session |local )?(?<default>characteristics as )?transaction" + MODES);
  private static final Pattern SET_SETTING =
      Pattern.compile("set (?:session )?" + SETTING + " (?:=|to) (?:" + LEVEL + "|default)");
  private static final Pattern SET_LOCAL =
      Pattern.compile("set local transaction_isolation (?:=|to) (?:" + LEVEL + "|default)");
  private static final Pattern SET_READ_ONLY =
      Pattern.compile(
          "set (?:session )?(?<default>default_)?transaction_read_only (?:=|to)"
              + " (?:(?<on>on|true)|off|false)");
  private static final Pattern RESET = Pattern.compile("reset " + SETTING);
  private static final Pattern SHOW =
      Pattern.compile("show (?:" + SETTING + "|transaction isolation level)");
  private static final Pattern CURRENT_SETTING =
      Pattern.compile("select (?:pg_catalog \\. )?current_setting \\( " + SETTING + " \\)");

  /** Finds what a node would ignore or call a syntax error, also in the body of a DO block. */
  private static final Pattern NOT_FOR_NODE =
      Pattern.compile(
          "(?s)(?:set|reset|do) .*(?:transaction\\s+isolation\\s+level|transaction_isolation)\\b.*"
              + "|select (?:pg_catalog \\. )?set_config \\( "
              + SETTING
              + " .*|"
              + START
              + "(?: read (?:only|write)(?: ,)?)? isolation level .*");

  /**
   * Parses a request that is one such statement. Returns null for any other request.
   *
   * @throws SQLException 0AL01 if the request sets the level in a way that would have no effect
   */
  static IsolationStatement of(List<StatementCall> calls) throws SQLException {
    for (StatementCall call : calls) {
      List<String> statements = mayBeIn(call.sql()) ? statementsOf(call.sql()) : List.of();
      IsolationStatement only =
          calls.size() == 1 && statements.size() == 1 ? parse(statements.get(0)) : null;
      if (only != null) {
        return only;
      }
      if (statements.stream().anyMatch(each -> NOT_FOR_NODE.matcher(each).matches())) {
        throw DriverSqlState.NOT_SUPPORTED.exception(
            "set the isolation level with a statement of its own, such as SET TRANSACTION"
                + " ISOLATION LEVEL SERIALIZABLE, or with Connection.setTransactionIsolation");
      }
    }
    return null;
  }

  /** Parses a request that is one SHOW of the level. Returns null for any other request. */
  static IsolationStatement ofShow(List<StatementCall> calls) {
    DriverSqlToken first = calls.size() == 1 ? DriverSqlToken.next(calls.get(0).sql(), 0) : null;
    if (first == null || !first.is("SHOW")) {
      return null;
    }
    List<String> statements = statementsOf(calls.get(0).sql());
    return statements.size() == 1 ? parse(statements.get(0)) : null;
  }

  /** A cheap check that spares ordinary statements the tokenizer. */
  private static boolean mayBeIn(String sql) {
    for (int i = 0; i < sql.length(); i++) {
      char c = sql.charAt(i);
      if ((c == 'i' || c == 'I') && sql.regionMatches(true, i, "isolation", 0, 9)) {
        return true;
      }
    }
    DriverSqlToken first = DriverSqlToken.next(sql, 0);
    return first != null && (first.is("START") || first.is("BEGIN") || first.is("SET"));
  }

  private static List<String> statementsOf(String sql) {
    List<String> statements = new ArrayList<>();
    StringJoiner words = new StringJoiner(" ");
    for (DriverSqlToken token : DriverSqlToken.of(sql)) {
      if (token.is(";")) {
        statements.add(words.toString());
        words = new StringJoiner(" ");
      } else {
        words.add(token.text().toLowerCase(Locale.ROOT));
      }
    }
    statements.add(words.toString());
    statements.removeIf(String::isEmpty);
    return statements;
  }

  private static IsolationStatement parse(String words) {
    Matcher match = BEGIN.matcher(words);
    if (match.matches()) {
      return new IsolationStatement(Kind.BEGIN, levelIn(match), accessIn(match), null);
    } else if (match.usePattern(SET_MODES).matches()) {
      return setting(match, levelIn(match), accessIn(match));
    } else if (match.usePattern(SET_READ_ONLY).matches()) {
      return setting(match, null, match.group("on") != null);
    } else if (match.usePattern(SET_SETTING).matches()) {
      return setting(match, levelIn(match), null);
    } else if (match.usePattern(SET_LOCAL).matches()) {
      return new IsolationStatement(Kind.SET_TRANSACTION, levelIn(match), null, null);
    } else if (match.usePattern(RESET).matches()) {
      return setting(match, null, null);
    } else if (match.usePattern(SHOW).matches()) {
      return showing(match, (isOfSession(match) ? "default_" : "") + "transaction_isolation");
    }
    return match.usePattern(CURRENT_SETTING).matches() ? showing(match, "current_setting") : null;
  }

  private static IsolationStatement setting(Matcher match, Isolation level, Boolean readOnly) {
    return new IsolationStatement(
        isOfSession(match) ? Kind.SET_SESSION : Kind.SET_TRANSACTION, level, readOnly, null);
  }

  private static IsolationStatement showing(Matcher match, String label) {
    return new IsolationStatement(
        isOfSession(match) ? Kind.SHOW_SESSION : Kind.SHOW_TRANSACTION, null, null, label);
  }

  private static boolean isOfSession(Matcher match) {
    return match.group("default") != null;
  }

  private static Boolean accessIn(Matcher match) {
    return match.group("access") == null ? null : match.group("access").equals("only");
  }

  /** Whether the statement sets the level, if only to its default. */
  boolean setsLevel() {
    return level != null || readOnly == null;
  }

  private static Isolation levelIn(Matcher match) {
    String name = match.group("level");
    if (name == null) {
      return null;
    }
    return name.endsWith("committed") ? Isolation.READ_COMMITTED : Isolation.SERIALIZABLE;
  }
}
