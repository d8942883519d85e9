package dev.lockstep.jdbc.client;

import dev.lockstep.protocol.ClientMessage.Execute;
import dev.lockstep.protocol.Expectation;
import dev.lockstep.protocol.GeneratedKeys;
import dev.lockstep.protocol.RowsSeen;
import dev.lockstep.protocol.StatementCall;
import dev.lockstep.protocol.TransactionOptions;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * What the application wants to be executed.
 *
 * @param readOnly whether a write is to be refused
 * @param fetchSize rows in the first batch of a result, 0 for as many as the node likes
 * @param maxRows rows of a result at most, 0 for no limit
 * @param timeoutMillis time for the whole, 0 for no limit
 */
public record Request(
    boolean readOnly,
    Expectation expectation,
    GeneratedKeys keys,
    int fetchSize,
    long maxRows,
    int timeoutMillis,
    List<StatementCall> calls) {
  /** One of these is in each WITH that writes. */
  private static final List<String> WRITING = List.of("INSERT", "REPLACE", "UPDATE", "DELETE");

  /** What a query can do that a read-only transaction cannot: lock rows, and use sequences. */
  private static final Pattern NEEDS_WRITER =
      Pattern.compile(
          "\\b(FOR\\s+(NO\\s+KEY\\s+)?(UPDATE|SHARE|KEY)|NEXTVAL|SETVAL|NEXT\\s+VALUE)\\b",
          Pattern.CASE_INSENSITIVE);

  private static final String LOCK = "lockstep_lock";
  private static final int UNDERSCORE = LOCK.indexOf('_');

  /** As a request by itself. */
  Execute message(
      ClientState state,
      long sequence,
      int timeoutMillisLeft,
      ClientOptions options,
      RowsSeen seen) {
    return message(state, sequence, 0, null, timeoutMillisLeft, options, seen, false);
  }

  /** As a step of a transaction, which begins with it if it has taken none. */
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
      TransactionOptions begin,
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

  /** Whether it certainly writes nothing, as far as the texts alone tell. */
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

  /** Another statement may follow any semicolon but the last. */
  private static boolean isSelect(String sql) {
    String text = withoutLeadingComments(sql).toUpperCase(Locale.ROOT);
    int semicolon = text.indexOf(';');
    boolean single = semicolon < 0 || semicolon == text.length() - 1;
    return single
        && (text.startsWith("SELECT")
            || text.startsWith("WITH") && WRITING.stream().noneMatch(text::contains));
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

  /** Whether it may ask for a named lock. */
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

  /** The same with another text, without parameters. */
  public Request with(String sql) {
    return new Request(
        readOnly,
        expectation,
        keys,
        fetchSize,
        maxRows,
        timeoutMillis,
        List.of(new StatementCall(sql)));
  }

  /** The same, and a write is refused. */
  Request forReading() {
    return new Request(true, expectation, keys, fetchSize, maxRows, timeoutMillis, calls);
  }

  /** Whether a read-only transaction can certainly run it. */
  boolean isPlainQuery() {
    return onlyReads() && calls.stream().noneMatch(call -> needsWriter(call.sql()));
  }

  /** The pattern is slow, and most texts have no part of it. */
  private static boolean needsWriter(String sql) {
    String text = sql.toUpperCase(Locale.ROOT);
    return (text.contains("FOR") || text.contains("VAL")) && NEEDS_WRITER.matcher(sql).find();
  }

  /** What it is recognized by when it comes again. */
  String text() {
    return calls.get(0).sql();
  }

  /** The same with other limits. */
  Request limited(int firstRows, long rows, int millis) {
    return new Request(readOnly, expectation, keys, firstRows, rows, millis, calls);
  }

  /** The same with another number of rows in the first batch, and without a limit of time. */
  Request again(int rows) {
    return new Request(readOnly, expectation, keys, rows, maxRows, 0, calls);
  }
}
