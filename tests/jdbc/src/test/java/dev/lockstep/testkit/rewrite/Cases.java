package dev.lockstep.testkit.rewrite;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.Types;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Generates statements from the grammar in {@code rewrite-rules.txt}. There, {@code <name>} stands
 * for one of the lines below {@code name:}. {@code ?<name>} is a parameter with such a value, and
 * {@code ?=} is one with the value before.
 */
final class Cases {
  private static final int ROWS = 40;
  private static final Pattern SYMBOL = Pattern.compile("(\\?)?<([a-z][a-z ]*\\??)>|\\?=");
  private static final Map<String, List<String>> GRAMMAR = read();

  /** A bound value, with its type from {@link Types}. */
  record Value(int type, Object value) {
    static Value of(String line) {
      String[] parts = line.split(" ", 2);
      String text = parts.length == 1 ? null : parts[1];
      return switch (parts[0]) {
        case "integer" -> new Value(Types.INTEGER, text == null ? null : Integer.valueOf(text));
        case "numeric" -> new Value(Types.NUMERIC, text == null ? null : new BigDecimal(text));
        case "date" -> new Value(Types.DATE, text == null ? null : LocalDate.parse(text));
        case "text" -> new Value(Types.VARCHAR, text);
        default -> throw new IllegalArgumentException(line);
      };
    }

    /** Returns the value as a node receives it. */
    Object sent() {
      if (value instanceof Integer number) {
        return number.longValue();
      }
      return value instanceof LocalDate ? value.toString() : value;
    }
  }

  record Case(String sql, List<Value> values) {
    Object[] row() {
      return values.stream().map(Value::sent).toArray();
    }

    /** Sorts the rows of a result, unless their order counts. */
    List<String> comparable(List<String> rows) {
      boolean isOrdered = sql.matches("SELECT.* ORDER BY [^()]*(\\(s\\)[^()]*)?");
      return isOrdered ? rows : rows.stream().sorted().toList();
    }

    @Override
    public String toString() {
      return sql + " with " + Arrays.toString(row());
    }
  }

  private final Random random;

  Cases(long seed) {
    this.random = new Random(seed);
  }

  /** Returns the statements that create and fill the tables. */
  List<Case> setup() {
    List<Case> setup = new ArrayList<>();
    GRAMMAR.get("schema").forEach(sql -> setup.add(new Case(sql, List.of())));
    for (int id = 1; id <= ROWS; id++) {
      for (String insert : GRAMMAR.get("row")) {
        setup.add(caseOf(insert.replace("#", Integer.toString(id))));
      }
    }
    return setup;
  }

  /** Returns a statement of each form, so many times over. */
  List<Case> statements(int rounds) {
    List<Case> statements = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      GRAMMAR.get("statement").forEach(form -> statements.add(caseOf(form)));
    }
    return statements;
  }

  private Case caseOf(String form) {
    List<Value> values = new ArrayList<>();
    return new Case(expand(form, values), values);
  }

  private String expand(String form, List<Value> values) {
    return SYMBOL
        .matcher(form)
        .replaceAll(symbol -> Matcher.quoteReplacement(expand(symbol, values)));
  }

  private String expand(MatchResult symbol, List<Value> values) {
    if (symbol.group(2) == null) {
      values.add(values.get(values.size() - 1));
      return "?";
    }
    List<String> choices = GRAMMAR.get(symbol.group(2));
    String text = expand(choices.get(random.nextInt(choices.size())), values);
    if (symbol.group(1) == null) {
      return text;
    }
    values.add(Value.of(text));
    return "?";
  }

  private static Map<String, List<String>> read() {
    Map<String, List<String>> grammar = new HashMap<>(Map.of("nothing", List.of("")));
    try (InputStream file = Cases.class.getResourceAsStream("/rewrite-rules.txt")) {
      List<String> choices = new ArrayList<>();
      for (String line : new String(file.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
        if (line.startsWith(" ")) {
          choices.add(line.strip());
        } else if (line.endsWith(":") && !line.startsWith("#")) {
          choices = new ArrayList<>();
          grammar.put(line.substring(0, line.length() - 1), choices);
        }
      }
      return grammar;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
