package dev.lockstep.jdbc.session;

import dev.lockstep.jdbc.metadata.DriverSqlToken;
import dev.lockstep.jdbc.metadata.DriverSqlToken.Kind;
import dev.lockstep.jdbc.session.SessionStatement.Assignment;
import dev.lockstep.jdbc.session.SessionStatement.Call;
import dev.lockstep.jdbc.session.SessionStatement.Function;
import dev.lockstep.jdbc.session.SessionStatement.Shown;
import dev.lockstep.jdbc.text.SqlText;
import dev.lockstep.protocol.SessionSettings;
import dev.lockstep.protocol.ZoneNames;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses a {@link SessionStatement}. A rule returns null if the text does not fit. Such a text goes
 * to a node, which refuses whatever would have to change the session.
 */
final class SessionParser {

  private static final Pattern NUMBER = Pattern.compile("[-+]?(\\d+\\.?\\d*|\\.\\d+)");
  private static final Pattern PLAIN_NAME = Pattern.compile("[a-z_][a-z0-9_$]*");
  private static final Pattern INTERVAL =
      Pattern.compile("(?i)([-+]?)(\\d{1,2})(?::([0-5]\\d)| hours?)?");
  private static final Set<String> TEXT_TYPES = Set.of("TEXT", "VARCHAR");
  private static final DriverSqlToken END = new DriverSqlToken("", Kind.SYMBOL, 0, 0);

  private final String sql;
  private final List<DriverSqlToken> tokens;
  private int position;

  private SessionParser(String sql, List<DriverSqlToken> tokens) {
    this.sql = sql;
    this.tokens = tokens;
  }

  /** Parses the tokens of one statement, without its semicolon. */
  static SessionStatement parse(String sql, List<DriverSqlToken> tokens) {
    SessionParser parser = new SessionParser(sql, tokens);
    SessionStatement statement = parser.statement();
    return statement != null && parser.position == tokens.size()
        ? statement
        : RowCallsParser.parse(sql, tokens);
  }

  /** Parses tokens that are one call, perhaps with a cast and a label. */
  static Call parseColumn(String sql, List<DriverSqlToken> tokens) {
    SessionParser parser = new SessionParser(sql, tokens);
    Call call = parser.labelled(parser.column());
    return parser.position == tokens.size() ? call : null;
  }

  private SessionStatement statement() {
    if (accept("SET")) {
      return set();
    } else if (accept("RESET", "ALL")) {
      return new SessionStatement.ResetAll(false);
    } else if (accept("DISCARD", "ALL")) {
      return new SessionStatement.ResetAll(true);
    } else if (accept("RESET")) {
      String name = accept("TIME", "ZONE") ? SessionSettings.TIME_ZONE : name();
      return name == null ? null : new Assignment(name, null, false, false);
    }
    return accept("SELECT") ? select() : null;
  }

  private SessionStatement set() {
    boolean hasScope = !peek(1).is("=") && !peek(1).is("TO") && !peek(1).is(".");
    boolean isLocal = hasScope && accept("LOCAL");
    if (hasScope && !isLocal) {
      accept("SESSION");
    }
    if (!peek(1).is("=") && !peek(1).is("TO") && !peek(1).is(".") && accept("SCHEMA")) {
      return assignment(SessionSettings.SEARCH_PATH, isLocal);
    } else if (accept("TIME", "ZONE")) {
      if (accept("INTERVAL")) {
        return interval(isLocal);
      }
      return accept("LOCAL")
          ? new Assignment(SessionSettings.TIME_ZONE, null, false, isLocal)
          : assignment(SessionSettings.TIME_ZONE, isLocal);
    }
    String name = name();
    boolean assigns = accept("=") || accept("TO") || SessionSettings.ROLE.equals(name);
    return name != null && assigns ? assignment(name, isLocal) : null;
  }

  private Assignment interval(boolean isLocal) {
    Matcher offset = INTERVAL.matcher(next().text());
    if (!offset.matches()) {
      return null;
    }
    boolean hasUnit = accept("HOUR", "TO", "MINUTE") || accept("HOUR");
    if (!hasUnit && offset.end(2) == offset.end()) {
      // A number alone would count seconds.
      return null;
    }
    int minutes =
        Integer.parseInt(offset.group(2)) * 60
            + (offset.group(3) == null ? 0 : Integer.parseInt(offset.group(3)));
    String zone = ZoneNames.ofOffset((offset.group(1).equals("-") ? -60 : 60) * minutes);
    return new Assignment(SessionSettings.TIME_ZONE, zone, false, isLocal);
  }

  private String name() {
    StringJoiner name = new StringJoiner(".");
    do {
      if (!peek(0).isName()) {
        return null;
      }
      name.add(SqlText.folded(next().text()));
    } while (accept("."));
    return name.toString();
  }

  private Assignment assignment(String name, boolean isLocal) {
    if (accept("DEFAULT")) {
      return new Assignment(name, null, false, isLocal);
    } else if (peek(0).is("E") && peek(1).kind() == Kind.LITERAL) {
      return new Assignment(name, sql.substring(next().start(), next().end()), true, isLocal);
    }
    StringJoiner values = new StringJoiner(", ");
    do {
      String value = value();
      if (value == null) {
        return null;
      }
      boolean needsQuotes = name.equals("search_path") && !PLAIN_NAME.matcher(value).matches();
      values.add(needsQuotes ? '"' + value.replace("\"", "\"\"") + '"' : value);
    } while (!SettingScopes.isCustom(name) && accept(","));
    return new Assignment(name, values.toString(), false, isLocal);
  }

  private String value() {
    DriverSqlToken first = next();
    if (first.kind() == Kind.WORD) {
      // A word with a dollar sign in front is a parameter.
      return first.text().startsWith("$") ? null : SqlText.folded(first.text());
    } else if (first.kind() == Kind.QUOTED_NAME || isString(sql, first)) {
      return first.text();
    }
    StringBuilder number = new StringBuilder(first.text());
    while (position < tokens.size() && !peek(0).is(",")) {
      number.append(next().text());
    }
    return NUMBER.matcher(number).matches() ? number.toString() : null;
  }

  /** Whether a token is a complete string, in single quotes or in dollar quotes. */
  static boolean isString(String sql, DriverSqlToken token) {
    if (token.kind() != Kind.LITERAL) {
      return false;
    }
    char quote = sql.charAt(token.start());
    int contentChars = (quote == '\'' ? token.text().replace("'", "''") : token.text()).length();
    return (quote == '\'' || quote == '$')
        && sql.charAt(token.end() - 1) == quote
        && token.end() - token.start() >= contentChars + 2;
  }

  private SessionStatement select() {
    List<Call> calls = new ArrayList<>();
    if (accept("*", "FROM")) {
      calls.add(labelled(call()));
    } else if (accept("COUNT", "(", "*", ")", "FROM")) {
      calls.add(shownAs(labelled(call()), Shown.ONE, "count"));
    } else if (peek(0).text().equals("1") && !isString(sql, next()) && accept("FROM")) {
      calls.add(shownAs(labelled(call()), Shown.ONE, "?column?"));
    } else if (position == 1) {
      do {
        calls.add(labelled(column()));
      } while (accept(","));
    }
    return calls.isEmpty() || calls.contains(null) ? null : new SessionStatement.Calls(calls);
  }

  private Call column() {
    boolean isCast = accept("CAST", "(");
    Call call = call();
    if (call == null || !(isCast ? accept("AS") : accept(":", ":"))) {
      return isCast ? null : call;
    }
    boolean fits = TEXT_TYPES.contains(next().keyword()) && (!isCast || accept(")"));
    return fits ? shownAs(call, Shown.TEXT, call.label()) : null;
  }

  private Call labelled(Call call) {
    if (call == null || !(accept("AS") || peek(0).isName())) {
      return call;
    }
    DriverSqlToken alias = next();
    if (!alias.isName() || alias.is("ISNULL") || alias.is("NOTNULL")) {
      return null;
    }
    return shownAs(
        call,
        call.shown(),
        alias.kind() == Kind.WORD ? SqlText.folded(alias.text()) : alias.text());
  }

  private static Call shownAs(Call call, Shown shown, String label) {
    return call == null ? null : new Call(call.function(), call.arguments(), shown, label);
  }

  private Call call() {
    accept("PG_CATALOG", ".");
    DriverSqlToken name = next();
    Function function =
        Arrays.stream(Function.values())
            .filter(each -> name.is(each.name()))
            .findAny()
            .orElse(null);
    List<String> arguments = function != null && accept("(") ? arguments() : null;
    return arguments != null && function.takes(arguments.size())
        ? new Call(function, arguments, Shown.RESULT, function.name().toLowerCase(Locale.ROOT))
        : null;
  }

  /** Reads the arguments and the closing parenthesis. */
  private List<String> arguments() {
    List<String> arguments = new ArrayList<>();
    if (accept(")")) {
      return arguments;
    }
    int first = position;
    for (int depth = 0; position < tokens.size(); ) {
      DriverSqlToken token = next();
      if (depth == 0 && (token.is(",") || token.is(")"))) {
        if (position - 1 == first) {
          return null;
        }
        arguments.add(sql.substring(tokens.get(first).start(), tokens.get(position - 2).end()));
        first = position;
        if (token.is(")")) {
          return arguments;
        }
      }
      depth += token.is("(") || token.is("[") ? 1 : token.is(")") || token.is("]") ? -1 : 0;
    }
    return null;
  }

  private DriverSqlToken peek(int ahead) {
    return position + ahead < tokens.size() ? tokens.get(position + ahead) : END;
  }

  private DriverSqlToken next() {
    DriverSqlToken token = peek(0);
    position++;
    return token;
  }

  private boolean accept(String... words) {
    for (int i = 0; i < words.length; i++) {
      if (!peek(i).is(words[i])) {
        return false;
      }
    }
    position += words.length;
    return true;
  }
}
