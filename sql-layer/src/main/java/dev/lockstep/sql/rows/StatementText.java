package dev.lockstep.sql.rows;

import dev.lockstep.sql.NextValueFunction;
import dev.lockstep.sql.SqlNames;
import dev.lockstep.sql.SqlToken;
import dev.lockstep.sql.SqlTokens;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/**
 * The tokens of a statement without subqueries, by their numbers. SQLite has compiled it before.
 * Words and names are in lower case.
 */
final class StatementText {
  /** Not WINDOW, which may be a column. */
  static final Set<String> AFTER_WHERE =
      Set.of("", "group", "order", "limit", "returning", "having");

  private static final Set<String> NOT_SIMPLE =
      Set.of("select", "union", "intersect", "except", "rowid", "oid", "_rowid_");

  private final String sql;
  private final List<SqlToken> tokens;

  /** For each token, how many parameters come before it. */
  private final int[] parametersBefore;

  /** For each token, the one after it and all that it encloses. */
  private final int[] after;

  private StatementText(String sql) {
    this.sql = sql;
    this.tokens = SqlTokens.of(sql);
    this.parametersBefore = new int[tokens.size() + 1];
    this.after = new int[tokens.size()];
  }

  /** Null if it has a subquery, numbers its parameters, or names a rowid. */
  static StatementText of(String sql) {
    StatementText text = new StatementText(sql);
    return text.scan() ? text : null;
  }

  private boolean scan() {
    Deque<Integer> open = new ArrayDeque<>();
    for (int i = 0; i < tokens.size(); i++) {
      boolean parameter = tokens.get(i).type() == SqlToken.Type.VARIABLE;
      boolean inTable = is(i, "in") && !is(i + 1, "(");
      if ((i > 0 && NOT_SIMPLE.contains(name(i))) || (parameter && !is(i, "?")) || inTable) {
        return false;
      }
      parametersBefore[i + 1] = parametersBefore[i] + (parameter ? 1 : 0);
      after[i] = i + 1;
      if (is(i, "(")) {
        open.push(i);
      } else if (is(i, ")")) {
        after[open.pop()] = i + 1;
      }
    }
    return true;
  }

  String sql() {
    return sql;
  }

  /** Null unless these tokens are one parameter or literal. */
  Operand operand(int from, int to) {
    if (to != from + 1) {
      return null;
    }
    String text = tokens.get(from).unquoted(sql);
    return switch (tokens.get(from).type()) {
      case VARIABLE -> new Operand(parametersBefore[from], null, from);
      case NUMBER -> isLong(text) ? new Operand(-1, Long.valueOf(text), from) : null;
      case STRING -> sql.charAt(start(from)) == '\'' ? new Operand(-1, text, from) : null;
      case WORD, QUOTED, SYMBOL -> is(from, "null") ? new Operand(-1, null, from) : null;
    };
  }

  /** The same, but they may also be the next number of a sequence. */
  Operand valueToStore(int from, int to) {
    Operand next = Operand.nextOf(NextValueFunction.calledAt(sql, tokens, from, to));
    return next != null ? next : operand(from, to);
  }

  private static boolean isLong(String number) {
    return number.chars().allMatch(Character::isDigit)
        && new BigInteger(number).bitLength() < Long.SIZE;
  }

  /** The first of these words outside of parentheses, or the end. */
  int find(int from, Set<String> words) {
    int i = from;
    while (i < tokens.size() && !words.contains(word(i))) {
      i = after[i];
    }
    return i;
  }

  /** The token after this one and all that it encloses. */
  int after(int token) {
    return after[token];
  }

  boolean is(int token, String word) {
    return word(token).equals(word);
  }

  boolean isName(int token) {
    return token < tokens.size() && tokens.get(token).isName();
  }

  /** A token with its quotes; empty where there is none. */
  String word(int token) {
    return token < 0 || token >= tokens.size() ? "" : SqlNames.lower(between(token, token + 1));
  }

  String name(int token) {
    return token < tokens.size() ? SqlNames.lower(tokens.get(token).unquoted(sql)) : "";
  }

  /** The text of some tokens, at least one. */
  String between(int from, int to) {
    return sql.substring(start(from), end(to - 1));
  }

  /** Where a token begins in the text. */
  int start(int token) {
    return tokens.get(token).start();
  }

  int end(int token) {
    return tokens.get(token).end();
  }

  int parametersBefore(int token) {
    return parametersBefore[token];
  }
}
