package dev.lockstep.jdbc.session;

import dev.lockstep.jdbc.metadata.DriverSqlToken;
import dev.lockstep.jdbc.session.SessionStatement.Call;
import dev.lockstep.jdbc.session.SessionStatement.Fragment;
import dev.lockstep.jdbc.session.SessionStatement.Function;
import dev.lockstep.jdbc.session.SessionStatement.RowCalls;
import dev.lockstep.jdbc.session.SessionStatement.Shown;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;

/**
 * Parses a query with advisory functions as whole columns, or with one as a condition that is
 * joined to the rest of WHERE by AND. The node's query gives the arguments in place of each call:
 *
 * <pre>
 * SELECT id FROM job WHERE due AND pg_try_advisory_lock(id) LIMIT 10
 * SELECT id, CAST(id AS BIGINT) AS "lockstep key" FROM job WHERE due AND TRUE
 * </pre>
 *
 * Returns null wherever a clause would depend on the call's result. A node refuses those texts.
 */
final class RowCallsParser {
  static final String KEY_LABEL = "lockstep key";

  private static final Set<String> CLAUSES =
      Set.of(
          "FROM", "WHERE", "GROUP", "HAVING", "WINDOW", "ORDER", "LIMIT", "OFFSET", "FETCH", "FOR");
  private static final Set<String> REFUSED =
      Set.of("UNION", "INTERSECT", "EXCEPT", "INTO", "QUALIFY", "TOP", "WAIT");

  private final String sql;
  private final List<DriverSqlToken> tokens;

  /** Each token's keyword, or an empty text if it stands within brackets or CASE. */
  private final List<String> words = new ArrayList<>();

  private final List<Fragment> pieces = new ArrayList<>();
  private final List<Integer> query = new ArrayList<>();

  /** How many characters of the text are in {@link #pieces}. */
  private int cut;

  private RowCallsParser(String sql, List<DriverSqlToken> tokens) {
    this.sql = sql;
    this.tokens = tokens;
    this.cut = tokens.get(0).start();
    int depth = 0;
    for (int i = 0; i < tokens.size(); i++) {
      boolean isQualified = i > 0 && tokens.get(i - 1).is(".") && tokens.get(i).isName();
      String word = isQualified ? "" : tokens.get(i).keyword();
      depth += word.equals("(") || word.equals("[") || word.equals("CASE") ? 1 : 0;
      boolean isOperator = word.equals("FROM") && i > 0 && tokens.get(i - 1).is("DISTINCT");
      words.add(depth == 0 && !isOperator ? word : "");
      depth -= word.equals(")") || word.equals("]") || word.equals("END") ? 1 : 0;
    }
  }

  static RowCalls parse(String sql, List<DriverSqlToken> tokens) {
    boolean mayFit =
        (tokens.get(0).is("SELECT") || tokens.get(0).is("WITH"))
            && tokens.stream().anyMatch(token -> token.keyword().contains("_ADVISORY_"));
    return mayFit ? new RowCallsParser(sql, tokens).select() : null;
  }

  private RowCalls select() {
    int first = words.indexOf("SELECT") + 1;
    if (first == 0
        || first == tokens.size()
        || words.get(first).equals("DISTINCT")
        || words.stream().anyMatch(REFUSED::contains)) {
      return null;
    }
    int end = clauseAfter(first);
    List<Call> calls = new ArrayList<>();
    int columnsBefore = 0;
    for (int start = first, stop; start < end; start = stop + 1) {
      stop = next(",", start, end);
      Call call = call(start, stop);
      if (call != null) {
        calls.add(call);
        keep(start);
        query.add(replace(stop, keysOf(call), SessionArguments.standInColumn(call)));
      } else if (calls.isEmpty()) {
        columnsBefore++;
      }
    }
    if (calls.isEmpty()) {
      return filtered(first, end);
    }
    keep(tokens.size());
    return refersToCall(end, calls, columnsBefore)
        ? null
        : new RowCalls(pieces, query, calls, false, -1);
  }

  /** Whether GROUP BY or ORDER BY may name the column of a call, by its label or its position. */
  private boolean refersToCall(int from, List<Call> calls, int columnsBefore) {
    for (int i = next("BY", from, tokens.size()) + 1; i < tokens.size(); i++) {
      String text = tokens.get(i).text();
      boolean isItem = words.get(i - 1).equals("BY") || words.get(i - 1).equals(",");
      if ((isItem && text.matches("\\d{1,9}") && Integer.parseInt(text) > columnsBefore)
          || calls.stream().anyMatch(call -> call.label().equalsIgnoreCase(text))) {
        return true;
      }
    }
    return false;
  }

  /** Parses a query whose columns are the tokens from {@code first} to {@code from}. */
  private RowCalls filtered(int first, int from) {
    int where = words.indexOf("WHERE");
    if (where < 0 || hasFunction(first, from)) {
      return null;
    }
    int end = clauseAfter(where + 1);
    int limit = next("LIMIT", end, tokens.size());
    boolean fitsRest =
        words.subList(end, words.size()).stream()
            .filter(CLAUSES::contains)
            .allMatch(Set.of("ORDER", "LIMIT")::contains);
    if (!fitsRest || next("OR", where, end) < end || limit == tokens.size() - 1) {
      return null;
    }
    for (int start = where + 1, stop; start < end; start = stop + 1) {
      stop = next("AND", start, end);
      if (next("BETWEEN", start, stop) < stop) {
        stop = next("AND", stop + 1, end);
      }
      Call call = call(start, stop);
      if (call != null && call.function().returnsBoolean() && call.shown() == Shown.RESULT) {
        return tokens.get(stop - 1).is(")") ? filtered(call, from, start, stop, limit) : null;
      }
    }
    return null;
  }

  private RowCalls filtered(Call call, int from, int start, int stop, int limit) {
    keep(from);
    keep(start);
    query.add(1, replace(stop, ", " + keysOf(call), SessionArguments.standIn(call)));
    query.add(replace(stop, "TRUE", ""));
    keep(limit);
    if (limit == tokens.size()) {
      return new RowCalls(pieces, query, List.of(call), true, -1);
    }
    replace(limit + 1, "", "LIMIT");
    String count = sql.substring(cut, endOf(tokens.size())).strip();
    int piece = replace(tokens.size(), count.equalsIgnoreCase("ALL") ? "NULL" : count, count);
    return new RowCalls(pieces, query, List.of(call), true, piece);
  }

  /** A function may be an aggregate, which would have to see the rows after the condition. */
  private boolean hasFunction(int from, int to) {
    for (int i = from + 1; i < to; i++) {
      if (tokens.get(i).is("(") && tokens.get(i - 1).isName() && !tokens.get(i - 1).is("CAST")) {
        return true;
      }
    }
    return false;
  }

  private Call call(int from, int to) {
    Call call = SessionParser.parseColumn(sql, tokens.subList(from, to));
    return call == null || call.arguments().isEmpty() || call.function() == Function.SET_CONFIG
        ? null
        : call;
  }

  private static String keysOf(Call call) {
    StringJoiner keys = new StringJoiner(", ");
    for (int i = 0; i < call.arguments().size(); i++) {
      keys.add(SessionArguments.cast(call, i) + " AS \"" + KEY_LABEL + '"');
    }
    return keys.toString();
  }

  private int clauseAfter(int from) {
    int index = from;
    while (index < words.size() && !CLAUSES.contains(words.get(index))) {
      index++;
    }
    return index;
  }

  /** Returns the index of a word, or else {@code to}. */
  private int next(String word, int from, int to) {
    int found = from < to ? words.subList(from, to).indexOf(word) : -1;
    return found < 0 ? to : from + found;
  }

  /** Makes the text before a token the next piece of the query. */
  private void keep(int token) {
    String text = sql.substring(cut, endOf(token));
    query.add(replace(token, text, text));
  }

  /** Makes the text before a token a piece, and returns the piece's index. */
  private int replace(int token, String sent, String described) {
    pieces.add(new Fragment(sql.substring(cut, endOf(token)), sent, described));
    cut = endOf(token);
    return pieces.size() - 1;
  }

  private int endOf(int tokenCount) {
    return tokens.get(tokenCount - 1).end();
  }
}
