package dev.lockstep.sql.ddl.hint;

import dev.lockstep.sql.text.Span;
import dev.lockstep.sql.text.SqlNames;
import dev.lockstep.sql.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One level of a statement, for matching phrases with regular expressions. Its terms are in upper
 * case, with one space between them. A qualified name is one term, a quoted name is {@code "}, a
 * string is {@code '}, and parentheses with their content are {@link #GROUP}.
 */
final class Outline {
  /** Stands for parentheses, and needs no escape in a regular expression. */
  static final String GROUP = "<>";

  /** The phrases are constants, so there are few. */
  private static final Map<String, Pattern> PATTERNS = new ConcurrentHashMap<>();

  private final Words words;
  private final List<Words.Range> terms;
  private final String text;

  private Outline(Words words, List<Words.Range> terms) {
    this.words = words;
    this.terms = terms;
    this.text = terms.stream().map(this::spelling).collect(Collectors.joining(" "));
  }

  static Outline of(Words words) {
    return of(words, 0, words.size());
  }

  static Outline of(Words words, int begin, int end) {
    List<Words.Range> terms = new ArrayList<>();
    int at = begin;
    while (at < end) {
      int next =
          words.isSymbol(at, '(') ? words.close(at) + 1 : Math.max(at + 1, words.afterName(at));
      terms.add(new Words.Range(at, Math.min(next, end)));
      at = next;
    }
    return new Outline(words, terms);
  }

  private String spelling(Words.Range term) {
    if (words.isSymbol(term.begin(), '(')) {
      return words.close(term.begin()) < term.end() ? GROUP : "(";
    }
    StringBuilder spelling = new StringBuilder();
    for (int i = term.begin(); i < term.end(); i++) {
      spelling.append(
          switch (words.tokens().get(i).type()) {
            case QUOTED -> "\"";
            case STRING -> "'";
            case VARIABLE -> "?";
            default -> SqlNames.upper(words.unquoted(i));
          });
    }
    return spelling.toString();
  }

  /** Whether the phrase matches all terms. */
  boolean is(String phrase) {
    return matcher(phrase).matches();
  }

  boolean has(String phrase) {
    return matcher(phrase).find();
  }

  /** Returns the terms of the first match of the phrase's first group, or null. */
  Outline find(String phrase) {
    Matcher match = matcher(phrase);
    return match.find()
        ? new Outline(words, terms.subList(termAt(match.start(1)), termAt(match.end(1)) + 1))
        : null;
  }

  private Matcher matcher(String phrase) {
    return PATTERNS
        .computeIfAbsent(
            phrase, key -> Pattern.compile("(?<![^ ])(?:" + key + ")(?![^ ])", Pattern.DOTALL))
        .matcher(text);
  }

  private int termAt(int offset) {
    return (int) text.chars().limit(offset).filter(c -> c == ' ').count();
  }

  /** Splits the terms at commas. */
  List<Outline> items() {
    return items(begin(), end());
  }

  /** Splits the content of a group at commas. */
  List<Outline> elements() {
    return items(begin() + 1, end() - 1);
  }

  private List<Outline> items(int begin, int end) {
    return words.items(begin, end).stream()
        .map(item -> of(words, item.begin(), item.end()))
        .toList();
  }

  /** Returns the last token without quotes: a value, or a name without its schema. */
  String value() {
    return terms.isEmpty() ? "" : words.unquoted(end() - 1);
  }

  /** Returns the names at all levels, without quotes. */
  List<String> names() {
    return IntStream.range(begin(), end())
        .filter(i -> words.tokens().get(i).isName())
        .mapToObj(words::unquoted)
        .toList();
  }

  /** Returns the terms as they were written. */
  String sql() {
    return words.text(begin(), end());
  }

  Span span() {
    return new Span(words.tokens().get(begin()).start(), words.tokens().get(end() - 1).end());
  }

  /** Includes the white space after the previous token. */
  Span spanWithGap() {
    return new Span(words.tokens().get(begin() - 1).end(), span().end());
  }

  private int begin() {
    return terms.isEmpty() ? 0 : terms.get(0).begin();
  }

  private int end() {
    return terms.isEmpty() ? 0 : terms.get(terms.size() - 1).end();
  }

  @Override
  public String toString() {
    return text;
  }
}
