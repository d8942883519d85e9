package dev.lockstep.jdbc.client;

import dev.lockstep.jdbc.link.ClientOptions;
import dev.lockstep.jdbc.metadata.DriverSqlToken;
import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.RowsSeen;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.TransactionParameters;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The statements that the application wants to execute, with their options.
 *
 * @param readOnly whether writes are rejected
 * @param fetchSize the number of rows in a result's first batch, or 0 to let the node choose
 * @param maxRows the maximum number of rows of a result, or 0 for no limit
 * @param timeoutMillis the timeout of the whole request, or 0 for none
 */
public record ExecutionRequest(
    boolean readOnly,
    Expectation expectation,
    GeneratedKeys keys,
    int fetchSize,
    long maxRows,
    int timeoutMillis,
    List<StatementCall> calls) {
  /** The keywords that distinguish a write from a query in a statement that starts with WITH. */
  private static final List<String> WRITING = List.of("INSERT", "REPLACE", "UPDATE", "DELETE");

  /**
   * Matches SQL that locks rows (such as FOR UPDATE) or uses a sequence (such as NEXTVAL). A
   * read-only transaction can do neither.
   */
  private static final Pattern NEEDS_WRITER =
      Pattern.compile(
          "\\b(FOR\\s+(NO\\s+KEY\\s+)?(UPDATE|SHARE|KEY)|NEXTVAL|SETVAL|NEXT\\s+VALUE)\\b",
          Pattern.CASE_INSENSITIVE);

  /** Matches the start of a WAIT clause. Keep it in line with the node's {@code WaitClause}. */
  private static final Pattern WAIT_CLAUSE =
      Pattern.compile(
          "\\bWAIT\\s+[\\d.?:@$]\\S*\\s+(MILLISECOND|SECOND|MINUTE|HOUR)",
          Pattern.CASE_INSENSITIVE);

  private static final String LOCK = "lockstep_lock";
  private static final int UNDERSCORE = LOCK.indexOf('_');

  /** Builds the message that runs this request in autocommit mode. */
  Execute message(
      ClientState state,
      long sequence,
      int timeoutMillisLeft,
      ClientOptions options,
      RowsSeen seen) {
    return message(state, sequence, 0, null, timeoutMillisLeft, options, seen, false);
  }

  /**
   * Builds the message that runs this request in a transaction. For the transaction's first
   * request, the message also begins the transaction.
   */
  Execute step(
      ClientState state,
      Transaction transaction,
      int timeoutMillisLeft,
      ClientOptions options,
      RowsSeen seen,
      boolean fitsAnswer) {
    return message(
        state,
        0,
        transaction.number(),
        transaction.isEmpty() ? options.transaction() : null,
        timeoutMillisLeft,
        options,
        seen,
        fitsAnswer);
  }

  private Execute message(
      ClientState state,
      long sequence,
      long transaction,
      TransactionParameters begin,
      int timeoutMillisLeft,
      ClientOptions options,
      RowsSeen seen,
      boolean fitsAnswer) {
    return new Execute(
        state.session,
        sequence,
        transaction,
        begin,
        readOnly,
        expectation,
        keys,
        fetchSize,
        maxRows,
        timeoutMillisLeft,
        options.consistency().atNode(),
        state.readFloor(options.consistency()),
        options.maxStalenessMillis(),
        seen,
        calls,
        fitsAnswer);
  }

  /** Returns whether the read-only flag or the SQL proves that this request writes nothing. */
  boolean onlyReads() {
    if (readOnly) {
      return true;
    }
    for (StatementCall call : calls) {
      if (!isSelect(call.sql())) {
        return false;
      }
    }
    return !namesLocks();
  }

  /**
   * Returns whether the SQL is certainly a single query. Returns false if a semicolon occurs before
   * the end, since a second statement might follow.
   */
  private static boolean isSelect(String sql) {
    String text = withoutLeadingComments(sql);
    int semicolon = text.indexOf(';');
    boolean single = semicolon < 0 || semicolon == text.length() - 1;
    return single
        && (isAt(text, 0, "SELECT")
            || isAt(text, 0, "WITH")
                && WRITING.stream().noneMatch(text.toUpperCase(Locale.ROOT)::contains));
  }

  private static boolean isAt(String sql, int index, String word) {
    return sql.regionMatches(true, index, word, 0, word.length());
  }

  private static String withoutLeadingComments(String sql) {
    int start = 0;
    while (start < sql.length()) {
      if (Character.isWhitespace(sql.charAt(start))) {
        start++;
      } else if (sql.startsWith("--", start) || sql.startsWith("/*", start)) {
        String closing = sql.charAt(start) == '-' ? "\n" : "*/";
        int end = sql.indexOf(closing, start + 2);
        start = end < 0 ? sql.length() : end + closing.length();
      } else {
        break;
      }
    }
    return sql.substring(start).stripTrailing();
  }

  boolean hasWaitClause() {
    return onlyReads() && WAIT_CLAUSE.matcher(withoutQuotesAndComments(text())).find();
  }

  /** Replaces comments by a space, and each string or quoted name by an empty string literal. */
  private static String withoutQuotesAndComments(String sql) {
    StringBuilder code = new StringBuilder();
    int end = 0;
    for (DriverSqlToken token : DriverSqlToken.of(sql)) {
      boolean quoted =
          token.kind() == DriverSqlToken.Kind.QUOTED_NAME || sql.charAt(token.start()) == '\'';
      code.append(token.start() > end ? " " : "").append(quoted ? "''" : token.text());
      end = token.end();
    }
    return code.toString();
  }

  /**
   * Returns whether the SQL mentions the function {@code lockstep_lock}, and so may acquire a named
   * lock.
   */
  boolean namesLocks() {
    for (StatementCall call : calls) {
      if (names(call.sql())) {
        return true;
      }
    }
    return false;
  }

  private static boolean names(String sql) {
    for (int i = sql.indexOf('_'); i >= 0; i = sql.indexOf('_', i + 1)) {
      if (sql.regionMatches(true, i - UNDERSCORE, LOCK, 0, LOCK.length())) {
        return true;
      }
    }
    return false;
  }

  /** Returns a copy of a single-call request with different SQL and the same parameters. */
  public ExecutionRequest with(String sql) {
    return new ExecutionRequest(
        readOnly,
        expectation,
        keys,
        fetchSize,
        maxRows,
        timeoutMillis,
        List.of(new StatementCall(sql, calls.get(0).parameterRows())));
  }

  /** Returns a read-only copy. */
  ExecutionRequest forReading() {
    return new ExecutionRequest(true, expectation, keys, fetchSize, maxRows, timeoutMillis, calls);
  }

  /** Returns whether a read-only transaction can certainly run this request. */
  boolean isPlainQuery() {
    if (!onlyReads()) {
      return false;
    }
    for (StatementCall call : calls) {
      if (needsWriter(call.sql())) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether the SQL locks rows or uses a sequence. A substring check comes first, which
   * usually avoids the slow regex {@link #NEEDS_WRITER}.
   */
  private static boolean needsWriter(String sql) {
    for (int i = 0; i < sql.length(); i++) {
      char c = sql.charAt(i);
      if (((c == 'F' || c == 'f') && isAt(sql, i, "FOR"))
          || ((c == 'V' || c == 'v') && isAt(sql, i, "VAL"))) {
        return NEEDS_WRITER.matcher(sql).find();
      }
    }
    return false;
  }

  /**
   * Returns the SQL of the first statement, used as a key to recognize the same query when it runs
   * again.
   */
  String text() {
    return calls.get(0).sql();
  }

  /** Returns a copy with a different fetch size, row limit and timeout. */
  ExecutionRequest limited(int firstRows, long rows, int millis) {
    return new ExecutionRequest(readOnly, expectation, keys, firstRows, rows, millis, calls);
  }

  /** Returns a copy with a different fetch size and no timeout. */
  ExecutionRequest again(int rows) {
    return new ExecutionRequest(readOnly, expectation, keys, rows, maxRows, 0, calls);
  }
}
