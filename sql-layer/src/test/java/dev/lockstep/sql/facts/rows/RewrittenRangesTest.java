package dev.lockstep.sql.facts.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.facts.rows.Database.Call;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.pipeline.standard.StandardTranslator;
import dev.lockstep.sql.syntax.Dialect;
import dev.lockstep.sql.syntax.ParsedStatement;
import dev.lockstep.sql.syntax.text.SqlTokens;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rewriting a statement for the standard mode must not widen the key ranges that it locks. */
final class RewrittenRangesTest {
  private static final List<String> SCHEMA =
      List.of(
          "CREATE TABLE account (id INTEGER PRIMARY KEY, owner INT, code INT UNIQUE, balance"
              + " DECIMAL(9,2))",
          "CREATE INDEX by_owner ON account (owner)",
          "INSERT INTO account VALUES (1, 1, 1, 0), (2, 2, 2, 0)");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE account SET balance = balance - ? WHERE id = 1",
        "SELECT balance FROM account WHERE id BETWEEN ? - 20 AND ? + 1",
        "SELECT balance FROM account WHERE code = ? + ?",
        "UPDATE account SET balance = 1 WHERE id = (SELECT id FROM account WHERE code = ?)",
        "SELECT balance FROM account WHERE id = (SELECT id FROM account WHERE owner = ?)",
        "SELECT (SELECT balance FROM account WHERE owner = a.code) FROM account a WHERE id = ?"
      })
  void rewrittenStatementReadsTheSameRanges(String sql, @TempDir Path directory) throws Exception {
    Path file = directory.resolve("db");
    try (Database database = new Database(file, SCHEMA);
        Connection catalog = DriverManager.getConnection("jdbc:sqlite:" + file)) {
      database.writer.offerAllFunctions();
      String rewritten =
          new StandardTranslator(SchemaReader.catalogOf(catalog)).translate(sql).sql();

      assertThat(rewritten).isNotEqualTo(sql);
      assertThat(reads(database, rewritten)).hasSameElementsAs(reads(database, sql));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"SELECT balance FROM account WHERE %s", "UPDATE account SET balance = 1 WHERE %s"})
  void boundArrayReadsTheRangesOfItsElements(String sql, @TempDir Path directory) throws Exception {
    Path file = directory.resolve("db");
    try (Database database = new Database(file, SCHEMA);
        Connection catalog = DriverManager.getConnection("jdbc:sqlite:" + file)) {
      database.writer.offerAllFunctions();
      for (String key : List.of("id", "owner")) {
        String any = sql.formatted(key + " = ANY (?)");
        String rewritten =
            new StandardTranslator(SchemaReader.catalogOf(catalog))
                .translate(ParsedStatement.of(any, Dialect.EXTENDED))
                .sql();

        assertThat(database.effects(Call.of(rewritten, "{1,NULL,7}"), true).reads())
            .map(KeyRange::toString)
            .hasSameElementsAs(reads(database, sql.formatted(key + " IN (1, 7)")));
      }
    }
  }

  @Test
  void checkOfAReferringKeyWidensNoRange(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("db");
    String sql = "INSERT INTO payout VALUES (?, ?)";
    List<String> schema = new ArrayList<>(SCHEMA);
    schema.add("CREATE TABLE payout (id INTEGER PRIMARY KEY REFERENCES account, n INT)");
    try (Database database = new Database(file, schema);
        Connection catalog = DriverManager.getConnection("jdbc:sqlite:" + file)) {
      String rewritten =
          new StandardTranslator(SchemaReader.catalogOf(catalog)).translate(sql).sql();

      assertThat(rewritten).isNotEqualTo(sql);
      assertThat(reads(database, rewritten)).hasSameElementsAs(reads(database, sql));
    }
  }

  private static List<String> reads(Database database, String sql) throws Exception {
    Object[] ones = Collections.nCopies(SqlTokens.parameterCount(sql), 1).toArray();
    return database.effects(Call.of(sql, ones), true).reads().stream()
        .map(KeyRange::toString)
        .toList();
  }
}
