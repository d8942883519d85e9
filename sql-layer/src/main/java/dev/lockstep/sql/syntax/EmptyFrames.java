package dev.lockstep.sql.syntax;

import dev.lockstep.sql.text.AggregateNames;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.SqlTokens;
import dev.lockstep.sql.text.StatementShape;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Keeps SQLite from asking a window aggregate written in Java for its value before it has seen a
 * row. sqlite-jdbc then fails an assertion in {@code xValue}, which ends the process.
 *
 * <ul>
 *   <li>A FILTER becomes a CASE in the first argument, since these aggregates ignore NULL.
 *   <li>A frame without the current row gets EXCLUDE NO OTHERS. SQLite then scans the frame for
 *       each row, and calls {@code xFinal} instead.
 * </ul>
 */
public final class EmptyFrames {
  private static final Pattern OVER = Pattern.compile("OVER", Pattern.CASE_INSENSITIVE);
  private static final Set<String> UNITS = Set.of("ROWS", "RANGE", "GROUPS");

  /** The token indexes of the parentheses around a call's arguments, and of its OVER. */
  private record Call(int open, int close, int over) {
    boolean hasFilter() {
      return over > close + 1;
    }
  }

  private final StatementShape shape;
  private final int[] closing;
  private final EditedText text;

  private EmptyFrames(String sql) {
    shape = StatementShape.of(sql);
    closing = shape.endsOfParentheses();
    text = new EditedText(sql);
  }

  /** Returns an equivalent statement that is safe to run. Idempotent. */
  public static String guard(String sql) {
    return OVER.matcher(sql).find() ? new EmptyFrames(sql).rewrite() : sql;
  }

  private String rewrite() {
    List<Call> calls =
        IntStream.range(1, closing.length)
            .filter(i -> shape.isSymbol(i, '(') && AggregateNames.IN_JAVA.contains(name(i - 1)))
            .mapToObj(this::callAt)
            .filter(call -> shape.word(call.over).equals("OVER"))
            .toList();
    guardFrames(calls);
    List<Call> filtered = calls.stream().filter(Call::hasFilter).toList();
    if (!filtered.isEmpty()) {
      numberParameters();
    }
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
    Set<String> named = new HashSet<>();
    for (Call call : calls) {
      if (shape.isSymbol(call.over + 1, '(')) {
        guardFrame(call.over + 1);
      } else {
        named.add(name(call.over + 1));
      }
    }
    for (int i = 2; i < closing.length; i++) {
      if (shape.isSymbol(i, '(') && shape.word(i - 1).equals("AS") && named.contains(name(i - 2))) {
        guardFrame(i);
      }
    }
  }

  private void guardFrame(int open) {
    boolean hasTwoBounds = false;
    boolean startsLater = false;
    for (int i = open + 1; i < closing[open]; i = after(i)) {
      hasTwoBounds |= UNITS.contains(shape.word(i)) && shape.word(i + 1).equals("BETWEEN");
      startsLater |= shape.word(i).equals("FOLLOWING") && shape.word(i + 1).equals("AND");
    }
    String end = shape.word(closing[open] - 1);
    if (hasTwoBounds && (end.equals("PRECEDING") || (startsLater && end.equals("FOLLOWING")))) {
      text.replace(span(closing[open], closing[open]), " EXCLUDE NO OTHERS)");
    }
  }

  /** Writes each parameter with its number, so that it can be moved. */
  private void numberParameters() {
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
