package dev.lockstep.sql.type.function;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.lockstep.sql.runtime.error.StatementException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A statement that parses but makes no sense is refused, and never crashes the translation. */
final class InvalidCallsPropertyTest {
  private static final List<String> VALUES =
      List.of(
          "name",
          "qty",
          "price",
          "x",
          "paid",
          "due",
          "seen",
          "doc",
          "?",
          "NULL",
          "''",
          "-1",
          "1e999",
          "x'00'",
          "0xfffffffffffffffff",
          "DAY",
          "DEFAULT",
          "()",
          "(1, 2)",
          "(SELECT 1, 2)",
          "(SELECT z.*)",
          "(seen - seen)",
          "random()",
          "count(*)");

  /** In the following forms, # stands for an expression, and @ for a function. */
  private static final List<String> EXPRESSIONS =
      List.of(
          "@()",
          "@(*)",
          "@(#)",
          "@(#)",
          "@(#, #)",
          "@(#, #)",
          "@(#, #, #)",
          "@(#, #, #, #)",
          "@(DISTINCT #)",
          "@(# ORDER BY #)",
          "@(#) OVER w",
          "@(#) FILTER (WHERE #)",
          "@(#) WITHIN GROUP (ORDER BY #)",
          "# * #",
          "# - #",
          "- #",
          "# || #",
          "# = #",
          "# IN (#)",
          "# IN ()",
          "# IN item",
          "# LIKE # ESCAPE #",
          "CASE # WHEN # THEN # END",
          "CAST(# AS DATE)",
          "(SELECT # FROM item)",
          "trim(# FROM # FROM #)",
          "substring(# FOR #)",
          "floor(# TO DAY)");

  private static final List<String> STATEMENTS =
      List.of(
          "SELECT # FROM item",
          "SELECT *, # FROM item GROUP BY # ORDER BY 99, #",
          "SELECT # FROM item UNION SELECT * UNION VALUES (1, 2) ORDER BY 0",
          "SELECT # FROM item RIGHT JOIN result USING (id, id) NATURAL JOIN item",
          "WITH c (a, b) AS (SELECT # FROM item UNION SELECT * FROM c) SELECT * FROM c",
          "INSERT INTO item (due, nosuch) SELECT # FROM item RETURNING z.*",
          "UPDATE item SET (price, due) = #, qty = #",
          "CREATE INDEX i ON item ((#))",
          "CREATE VIEW v (a, b) AS SELECT # FROM item",
          "CREATE TABLE u (" + FunctionTable.EXAMPLE_COLUMNS + ", CHECK (#))");

  private final long seed = Long.getLong("seed", 1);
  private final Random random = new Random(seed);
  private final List<String> names =
      FunctionTable.SECTIONS.stream()
          .flatMap(section -> section.functions().stream())
          .map(SqlFunction::name)
          .toList();

  @Test
  void onlyAnErrorOfTheStatementIsThrown(@TempDir Path directory) throws Exception {
    Map<String, String> crashes = new TreeMap<>();
    try (ExampleDatabase database = new ExampleDatabase(directory)) {
      for (int i = 0; i < Integer.getInteger("cases", 3_000); i++) {
        String sql = fill(pick(STATEMENTS), 1 + random.nextInt(2));
        Throwable failure = catchThrowable(() -> database.analyzer.analyze(sql));
        if (failure != null
            && !(failure instanceof StatementException e
                && !e.error().sqlState().equals("XX000"))) {
          crashes.putIfAbsent(failure.toString(), sql);
        }
      }
    }

    assertThat(crashes).as("seed " + seed).isEmpty();
  }

  private String fill(String form, int depth) {
    return Pattern.compile("#")
        .matcher(form.replace("@", pick(names)))
        .replaceAll(place ->
            depth == 0 || random.nextInt(4) == 0
                ? pick(VALUES)
                : fill(pick(EXPRESSIONS), depth - 1));
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
