package dev.lockstep.testkit.isolation;

import static java.util.Comparator.comparing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Numbers the values that one database has drawn, in the order in which its answers first show
 * them. Two databases may draw different values, but each must store those that it has shown, and
 * draw none twice. A drawn value is a UUID, or a number of ten digits.
 */
final class DrawnValues {
  private static final Pattern DRAWN =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|\\d{10}");

  private final Map<String, String> names = new HashMap<>();

  /** Returns the answer with sorted rows, and with names such as #1 in place of drawn values. */
  Answer named(Answer answer) {
    return new Answer(
        answer.results().stream().map(this::named).toList(), answer.sqlState(), answer.message());
  }

  private List<String> named(List<String> rows) {
    List<String> sorted =
        rows.stream()
            .sorted(comparing(row -> replace(row, value -> names.getOrDefault(value, "#"))))
            .toList();
    return sorted.stream().map(row -> replace(row, this::nameOf)).toList();
  }

  private String nameOf(String value) {
    names.putIfAbsent(value, "#" + (names.size() + 1));
    return names.get(value);
  }

  private static String replace(String row, UnaryOperator<String> name) {
    return DRAWN.matcher(row).replaceAll(match -> name.apply(match.group()));
  }
}
