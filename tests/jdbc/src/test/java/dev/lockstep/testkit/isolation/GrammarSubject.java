package dev.lockstep.testkit.isolation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.InputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A subject that a file in {@code resources/schedules} describes. Its statements do not depend on
 * answers, so they can be written into a schedule. Not thread-safe.
 *
 * <p>A line {@code [name]} begins a rule, and an indented line continues the one before it. All
 * lines of {@code [schema]} run once, and all of {@code [rows]} before each schedule. Of any other
 * rule one line is chosen: {@code [step]} in a transaction, and otherwise {@code [autocommit]}.
 *
 * <pre>
 * &lt;name>     a line of that rule
 * &lt;=name>    what the rule gave last time
 * &lt;new>      a number that no other statement has got
 * &lt;client>   the name of the client
 * {a|b}      a or b
 * a >> b     two calls of the client
 * </pre>
 */
final class GrammarSubject implements Subject {
  private static final Pattern CHOICE = Pattern.compile("<(=?)([a-z]+)>|\\{([^{}]*)}");
  private static final Pattern CREATE =
      Pattern.compile("CREATE (TABLE|VIEW|SEQUENCE|FUNCTION|PROCEDURE) (\\w+)");

  private final Map<String, List<String>> rules = new HashMap<>();
  private final Map<String, String> last = new HashMap<>();
  private final String schema;
  private final String rows;
  private int lastNumber = 100;

  /** Reads the file, and chooses one of its schemas. */
  GrammarSubject(String name, Random random) throws IOException {
    try (InputStream file = getClass().getResourceAsStream("/schedules/" + name + ".txt")) {
      List<String> rule = new ArrayList<>();
      for (String line : new String(file.readAllBytes(), UTF_8).split("\n(?! )", -1)) {
        if (line.startsWith("[")) {
          rule = new ArrayList<>();
          rules.put(line.substring(1, line.length() - 1), rule);
        } else if (!line.isEmpty() && !line.startsWith("--")) {
          rule.add(line.replaceAll("\n +", " "));
        }
      }
    }
    schema = all("schema", random);
    rows = all("rows", random);
  }

  @Override
  public String schema() {
    return schema;
  }

  /** Returns the statements that give the tables their first rows, whatever they have now. */
  String reset() {
    return tables().reversed().stream()
            .map(table -> "DELETE FROM " + table + ";\n")
            .collect(joining())
        + rows;
  }

  /** Returns the statements that remove the schema. */
  String drop() {
    return created().reversed().stream()
        .map(object -> "DROP %s %s CASCADE".formatted(object.group(1), object.group(2)))
        .collect(joining(";\n"));
  }

  /** Returns a text that reads all stored rows. A rule can name the columns of a table. */
  String storedRows() {
    return tables().stream()
        .map(table -> "SELECT %s FROM %s".formatted(columnsOf(table), table))
        .collect(joining("; "));
  }

  @Override
  public void write(GeneratedTransaction transaction) throws SQLException {
    run("<autocommit>", transaction);
  }

  @Override
  public void step(GeneratedTransaction transaction) throws SQLException {
    run("<step>", transaction);
  }

  /** It has no invariants, since its rows are compared with PostgreSQL's. */
  @Override
  public Set<String> anomalies(Connection connection) {
    return Set.of();
  }

  private void run(String rule, GeneratedTransaction transaction) throws SQLException {
    for (String sql : expand(rule, transaction.random).split(" >> ", -1)) {
      transaction.run(sql);
    }
  }

  private String columnsOf(String table) {
    return rules.getOrDefault("columns of " + table, List.of("*")).getFirst();
  }

  private List<MatchResult> created() {
    return CREATE.matcher(schema).results().toList();
  }

  List<String> tables() {
    return created().stream()
        .filter(object -> object.group(1).equals("TABLE"))
        .map(table -> table.group(2))
        .toList();
  }

  private String all(String rule, Random random) {
    return rules.get(rule).stream()
        .map(line -> expand(line, random))
        .filter(sql -> !sql.isEmpty())
        .collect(joining(";\n"));
  }

  private String expand(String text, Random random) {
    return CHOICE
        .matcher(text)
        .replaceAll(match -> Matcher.quoteReplacement(choose(match, random)));
  }

  private String choose(MatchResult match, Random random) {
    String rule = match.group(2);
    if (rule == null) {
      return expand(oneOf(List.of(match.group(3).split("\\|", -1)), random), random);
    }
    if (rule.equals("client")) {
      return match.group();
    }
    if (match.group(1).isEmpty() || !last.containsKey(rule)) {
      last.put(
          rule,
          rule.equals("new")
              ? String.valueOf(++lastNumber)
              : expand(oneOf(requireNonNull(rules.get(rule), rule), random), random));
    }
    return last.get(rule);
  }

  private static String oneOf(List<String> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }
}
