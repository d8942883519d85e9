package dev.lockstep.sql.syntax;

import dev.lockstep.sql.syntax.text.AggregateNames;
import dev.lockstep.sql.syntax.text.Span;
import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.SqlTokens;
import dev.lockstep.sql.syntax.text.StatementShape;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Rewrites window aggregates that are written in Java. If SQLite asks one for its value before its
 * first row, sqlite-jdbc fails an assertion in {@code xValue}, which ends the process. And the
 * statistical ones lose their precision when a row is subtracted.
 *
 * <ul>
 *   <li>A FILTER becomes a CASE in the first argument, since these aggregates ignore NULL.
 *   <li>A frame that may begin empty or lose precision gets EXCLUDE NO OTHERS. SQLite then scans
 *       the frame for each row, and calls {@code xFinal} instead.
 *   <li>A frame that ends before its start ignores EXCLUDE, so it is moved beyond all rows.
 * </ul>
 */
public final class WindowAggregates {
  private static final Pattern OVER = Pattern.compile("OVER", Pattern.CASE_INSENSITIVE);
  private static final Set<String> UNITS = Set.of("ROWS", "RANGE", "GROUPS");
  private static final Set<String> EXACT =
      Set.of(
          "lockstep_sum",
          "lockstep_avg",
          "lockstep_decimal_sum_agg",
          "lockstep_decimal_rounded_sum_agg",
          "regr_count");
  private static final String BEYOND_ALL_ROWS = String.valueOf(1L << 61);

  /** Compares two offsets. False for invalid ones, which SQLite must report. */
  private static final String IS_REVERSED =
      "(%1$s) + 0 > (%2$s) + 0 AND (%2$s) + 0 >= 0"
          + " AND CAST((%1$s) + 0 AS INTEGER) = (%1$s) AND CAST((%2$s) + 0 AS INTEGER) = (%2$s)";

  /** The token indexes of the parentheses around a call's arguments, and of its OVER. */
  private record Call(int open, int close, int over) {
    boolean hasFilter() {
      return over > close + 1;
    }
  }

  private final StatementShape shape;
  private final int[] closing;
  private final EditedText text;
  private boolean isNumbered;

  private WindowAggregates(String sql) {
    shape = StatementShape.of(sql);
    closing = shape.endsOfParentheses();
    text = new EditedText(sql);
  }

  /** Returns an equivalent statement that is safe to run. */
  public static String guard(String sql) {
    return OVER.matcher(sql).find() ? new WindowAggregates(sql).rewrite() : sql;
  }

  private String rewrite() {
    List<Call> calls =
        IntStream.range(1, closing.length)
            .filter(i -> shape.isSymbol(i, '(') && AggregateNames.isInJava(name(i - 1)))
            .mapToObj(this::callAt)
            .filter(call -> shape.word(call.over).equals("OVER"))
            .toList();
    if (calls.isEmpty()) {
      return shape.sql();
    }
    guardFrames(calls);
    List<Call> filtered = calls.stream().filter(Call::hasFilter).toList();
    if (!filtered.isEmpty()) {
      numberParameters();
    }
    keepLabels(filtered);
    // Inner calls come later in the text, and must be rewritten first.
    for (int i = filtered.size() - 1; i >= 0; i--) {
      moveFilter(filtered.get(i));
    }
    return text.current();
  }

  private Call callAt(int open) {
    int close = closing[open];
    boolean filters = shape.word(close + 1).equals("FILTER") && shape.isSymbol(close + 2, '(');
    return new Call(open, close, (filters ? closing[close + 2] : close) + 1);
  }

  private void guardFrames(List<Call> calls) {
    Map<String, Boolean> exactByName = new HashMap<>();
    for (Call call : calls) {
      boolean exact = EXACT.contains(name(call.open - 1));
      if (shape.isSymbol(call.over + 1, '(')) {
        guardFrame(call.over + 1, exact);
      } else {
        exactByName.merge(name(call.over + 1), exact, Boolean::logicalAnd);
      }
    }
    for (int i = 2; i < closing.length; i++) {
      if (shape.isSymbol(i, '(')
          && shape.word(i - 1).equals("AS")
          && exactByName.containsKey(name(i - 2))) {
        guardFrame(i, exactByName.get(name(i - 2)));
      }
    }
  }

  private void guardFrame(int open, boolean exact) {
    int unit = 0;
    List<Integer> bounds = new ArrayList<>();
    for (int i = open + 1; i < closing[open] && !shape.word(i).equals("SELECT"); i = after(i)) {
      if (UNITS.contains(shape.word(i))) {
        unit = i;
        bounds.clear();
      } else if (unit > 0 && endsBound(i)) {
        bounds.add(i);
      }
    }
    if (bounds.isEmpty()) {
      return;
    }
    int start = bounds.get(0);
    int end = bounds.get(bounds.size() - 1);
    boolean isOneSided = start < end && shape.word(start).equals(shape.word(end));
    boolean slides = hasOffset(start) || shape.word(start).equals("ROW");
    if (end + 1 == closing[open] && (isOneSided || (slides && !exact))) {
      text.replace(span(end + 1, end + 1), " EXCLUDE NO OTHERS)");
    }
    if (isOneSided && hasOffset(start) && hasOffset(end) && !shape.word(unit).equals("RANGE")) {
      Span first = span(unit + 2, start - 1);
      Span second = span(start + 2, end - 1);
      boolean follows = shape.word(end).equals("FOLLOWING");
      guardOffsets(follows ? first : second, follows ? second : first);
    }
  }

  /** Whether a token is the last of a frame's bound, and not a column of the same name. */
  private boolean endsBound(int token) {
    return switch (shape.word(token)) {
      case "PRECEDING", "FOLLOWING" ->
          !ResultLabels.followsOperator(shape, token) && !shape.word(token - 1).equals("BY");
      case "ROW" ->
          shape.word(token - 1).equals("CURRENT") && !shape.word(token - 2).equals("EXCLUDE");
      default -> false;
    };
  }

  private boolean hasOffset(int bound) {
    return !shape.word(bound).equals("ROW") && !shape.word(bound - 1).equals("UNBOUNDED");
  }

  private void guardOffsets(Span near, Span far) {
    if (text.original(near).matches("\\d+") && text.original(far).matches("\\d+")) {
      if (new BigInteger(text.original(near)).compareTo(new BigInteger(text.original(far))) > 0) {
        text.replace(near, BEYOND_ALL_ROWS);
        text.replace(far, BEYOND_ALL_ROWS);
      }
      return;
    }
    numberParameters();
    String isReversed = IS_REVERSED.formatted(text.current(near), text.current(far));
    for (Span offset : List.of(near, far)) {
      text.replace(
          offset,
          "CASE WHEN %s THEN %s ELSE %s END"
              .formatted(isReversed, BEYOND_ALL_ROWS, text.current(offset)));
    }
  }

  /** Gives each result column that changes its original text as an alias. */
  private void keepLabels(List<Call> filtered) {
    for (ResultLabels.Column column : ResultLabels.withoutAlias(shape)) {
      Span whole = span(column.first(), column.last());
      String label = text.original(whole);
      if (!label.equals(text.current(whole))
          || filtered.stream()
              .anyMatch(call -> call.open > column.first() && call.open < column.last())) {
        Span last = span(column.last(), column.last());
        text.replace(last, text.current(last) + " AS " + SqlNames.quoted(label));
      }
    }
  }

  /** Writes each parameter with its number, so that it can be moved or repeated. */
  private void numberParameters() {
    if (isNumbered) {
      return;
    }
    isNumbered = true;
    int[] numbers = SqlTokens.parameterNumbers(shape.sql(), shape.tokens());
    for (int i = 0; i < numbers.length; i++) {
      if (numbers[i] > 0) {
        text.replace(span(i, i), "?" + numbers[i]);
      }
    }
  }

  private void moveFilter(Call call) {
    int first = call.open + (shape.word(call.open + 1).equals("ALL") ? 2 : 1);
    int end = first;
    while (end < call.close && !shape.isSymbol(end, ',')) {
      end = after(end);
    }
    if (end > first) {
      int where = call.close + 3;
      text.replace(
          span(first, call.over - 1),
          "CASE WHEN %s THEN %s END%s"
              .formatted(
                  text.current(span(where + 1, call.over - 2)),
                  text.current(span(first, end - 1)),
                  text.current(span(end, call.close))));
    }
  }

  /** Returns the next token at the same depth of parentheses. */
  private int after(int token) {
    return (shape.isSymbol(token, '(') ? closing[token] : token) + 1;
  }

  private String name(int token) {
    return SqlNames.lower(shape.text(token));
  }

  private Span span(int first, int last) {
    return new Span(shape.tokens().get(first).start(), shape.tokens().get(last).end());
  }
}
