package dev.lockstep.sql.runtime.stored;

import dev.lockstep.sql.syntax.text.SqlNames;
import dev.lockstep.sql.syntax.text.StatementShape;
import dev.lockstep.sql.syntax.text.Words;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * Computes for each table and view a checksum of its definition, its triggers and the foreign keys
 * that refer to it. A write whose translation relies on these carries the checksum, because DDL may
 * reach the log first. The checksums are part of the log format, and never 0.
 */
public final class TableDigests {
  private static final String FACTS =
      """
      SELECT lower(tbl_name), sql FROM main.sqlite_schema
      WHERE type IN ('table', 'view', 'trigger') AND name NOT GLOB 'sqlite_*'
      UNION ALL
      SELECT lower(k."table"), quote(t.name) || quote(k."from") || k.on_delete
      FROM main.sqlite_schema AS t CROSS JOIN temp.pragma_foreign_key_list(t.name, 'main') AS k
      WHERE t.type = 'table' AND t.rootpage > 0
      """;

  private TableDigests() {}

  /** Returns the checksums by lower-case table name. */
  public static Map<String, Integer> ofAllTables(Connection connection) throws SQLException {
    Map<String, Integer> digests = new HashMap<>();
    try (Statement query = connection.createStatement();
        ResultSet facts = query.executeQuery(FACTS)) {
      while (facts.next()) {
        CRC32C checksum = new CRC32C();
        checksum.update(facts.getBytes(2));
        digests.merge(facts.getString(1), (int) checksum.getValue(), Integer::sum);
      }
    }
    digests.replaceAll((table, sum) -> sum | 1);
    return digests;
  }

  /**
   * Returns the lower-case name of the table on which a write's translation relies, or null.
   * TRUNCATE relies on foreign keys, MERGE on triggers, and DEFAULT in one of several rows is
   * replaced by the column's default. DDL may rely on all of these.
   */
  public static String reliedOnBy(StatementShape write) {
    int name;
    if (write.word(0).equals("TRUNCATE")) {
      name = write.word(1).equals("TABLE") ? 2 : 1;
    } else if (write.word(0).equals("MERGE") || hasDefaultAmongRows(write)) {
      name = positionsOf(write, "INTO").findFirst().orElse(0) + 1;
    } else if (write.word(0).equals("COMMENT")) {
      // The statement ends with: table [. column] IS text
      name = Math.max(0, write.tokens().size() - (write.word(2).equals("COLUMN") ? 5 : 3));
      return SqlNames.lower(write.text(name));
    } else if (isDependentDefinition(write)) {
      name = definedName(write);
    } else {
      return null;
    }
    return SqlNames.lower(write.text(write.isSymbol(name + 1, '.') ? name + 2 : name));
  }

  /** Whether translated DDL relies on its table. New tables, indexes and most added keys do not. */
  private static boolean isDependentDefinition(StatementShape definition) {
    return switch (definition.word(0)) {
      case "CREATE" ->
          definition.word(1).equals("OR")
              || (definition.word(1).equals("SEQUENCE") && definition.word(2).equals("IF"));
      case "ALTER" -> !onlyAddsKey(Words.of(definition.sql()), definedName(definition));
      case "DROP" -> true;
      default -> false;
    };
  }

  private static boolean onlyAddsKey(Words alter, int name) {
    int action = alter.afterName(name);
    int key = alter.are(action + 1, "CONSTRAINT") ? action + 3 : action + 1;
    return alter.are(action, "ADD")
        && alter.isOneOf(key, "UNIQUE", "FOREIGN")
        && alter.items(action, alter.size()).size() == 1;
  }

  /** Returns the position of the name in CREATE, ALTER or DROP. */
  private static int definedName(StatementShape definition) {
    int name = definition.word(1).equals("OR") ? 4 : 2;
    if (definition.word(name).equals("IF")) {
      name += definition.word(name + 1).equals("NOT") ? 3 : 2;
    }
    return definition.word(name).equals("ONLY") ? name + 1 : name;
  }

  private static boolean hasDefaultAmongRows(StatementShape write) {
    int[] ends = write.endsOfParentheses();
    return positionsOf(write, "DEFAULT").findAny().isPresent()
        && positionsOf(write, "VALUES").anyMatch(at -> write.rowsOfValues(at, ends) > 1);
  }

  private static IntStream positionsOf(StatementShape shape, String word) {
    return IntStream.range(0, shape.tokens().size()).filter(i -> shape.word(i).equals(word));
  }
}
