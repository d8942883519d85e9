package dev.lockstep.calcite.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.stored.AccessTable;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Works with a database in the standard mode whose definitions 0.2.0 has stored. */
final class ReleasedFileTest {
  /** For each index that 0.2.0 searches, a condition that it must still serve. */
  private static final Map<String, String> CONDITIONS =
      Map.of(
          "by_gross", "price * 1.2 = 12.12",
          "by_name", "lower(name) = 'piano'",
          "by_prefix", "substr(name, 1, 2) = 'Pi'",
          "by_year", "EXTRACT(YEAR FROM due) = 2026",
          "by_size", "(doc ->> 'size')::int = 4",
          "by_label", "name || '-' || qty = 'Piano-3'",
          "expensive", "qty = 3 AND price * 2 > 10.50");

  private Database shop;

  @BeforeEach
  void open(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("shop.db");
    try (SqliteWriter writer = SqliteWriter.open(file)) {
      writer.createInternalTable(AccessTable.CREATE_TABLE);
    }
    shop = new Database(file, true);

    for (String sql : Answers.statementsOf("shop-0.2.0.sql")) {
      shop.apply(sql.replace("\\n", "\n"));
    }
  }

  @AfterEach
  void close() throws SQLException {
    shop.close();
  }

  @Test
  void indexesViewsAndTriggersWork() throws Exception {
    assertIndexesAreSearched();
    assertDefinitionsWork();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ALTER TABLE item ADD COLUMN weight DECIMAL(5,1) NOT NULL DEFAULT 0",
        "ALTER TABLE item DROP COLUMN note",
        "ALTER TABLE item RENAME COLUMN note TO remark",
        "ALTER TABLE item ALTER COLUMN note TYPE VARCHAR(50)",
        "ALTER TABLE item ALTER COLUMN qty SET NOT NULL",
        "ALTER TABLE item ALTER COLUMN price SET DEFAULT 1.50",
        "ALTER TABLE item ADD CONSTRAINT few CHECK (qty * price < 1000)",
        "ALTER TABLE item ADD CONSTRAINT one_note UNIQUE (note)",
        "ALTER TABLE item RENAME TO article; ALTER TABLE article RENAME TO item",
        "COMMENT ON COLUMN item.price IS 'without tax'"
      })
  void theyStillWorkAfterTheTableIsAltered(String alteration) throws Exception {
    shop.run(alteration);

    assertIndexesAreSearched();
    assertDefinitionsWork();
  }

  private void assertIndexesAreSearched() throws Exception {
    for (Map.Entry<String, String> index : CONDITIONS.entrySet()) {
      String query = "SELECT id FROM item WHERE " + index.getValue();
      assertThat(shop.query(query)).as(query).containsExactly("1");
      assertThat(shop.query("EXPLAIN QUERY PLAN " + query).get(0))
          .as(query)
          .contains("SEARCH", "INDEX " + index.getKey());
    }
  }

  private void assertDefinitionsWork() throws Exception {
    assertThat(shop.query("SELECT amount::text, reminder + 1 FROM total ORDER BY id"))
        .containsExactly("30.30, 2026-03-23", "0.10, 2025-01-09");
    assertThat(shop.query("SELECT id FROM largest")).containsExactly("1");

    shop.run("UPDATE item SET qty = 3 WHERE id = 2");
    assertThat(shop.query("SELECT item_id, amount::text FROM audit")).containsExactly("2, 0.30");

    assertThatThrownBy(() -> shop.run("UPDATE item SET price = -1")).hasMessageContaining("CHECK");
    assertThat(shop.query("PRAGMA integrity_check")).containsExactly("ok");
  }
}
