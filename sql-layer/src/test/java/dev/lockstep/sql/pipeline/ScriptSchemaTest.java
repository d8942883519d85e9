package dev.lockstep.sql.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.catalog.ClientOptions;
import dev.lockstep.sql.runtime.connection.Cancellation;
import dev.lockstep.sql.runtime.connection.Connections;
import dev.lockstep.sql.runtime.stored.StoredDefinition;
import java.sql.Connection;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScriptSchemaTest {
  private static final List<String> SCHEMA =
      List.of(
          "CREATE TABLE shop (id INTEGER PRIMARY KEY)",
          "CREATE TABLE Item (id INTEGER PRIMARY KEY, name TEXT, seller INT)",
          "CREATE INDEX by_name ON item (name)",
          "CREATE VIEW names AS SELECT name FROM item",
          "CREATE TRIGGER closing AFTER DELETE ON ITEM BEGIN DELETE FROM shop; END");

  @ParameterizedTest
  @CsvSource({
    "false, COMMENT ON COLUMN item.name IS 'short'",
    "false, ALTER TABLE main.item ADD note TEXT",
    "false, ALTER TABLE item ADD FOREIGN KEY (seller) REFERENCES shop (id)",
    "false, ALTER TABLE item ALTER name SET NOT NULL",
    "false, DROP INDEX by_name",
    "true, ALTER TABLE item RENAME name TO title",
    "true, ALTER TABLE item DROP seller"
  })
  void copiesTheWholeSchemaOnlyIfOtherObjectsMayChange(boolean copies, String ddl)
      throws Exception {
    try (Connection empty = Connections.memory();
        SchemaCopy database = SchemaCopy.ofOnly(empty, SCHEMA);
        ScriptSchema script =
            new ScriptSchema(
                database.connection(),
                database.compiler(ClientOptions.DEFAULT),
                Cancellation.ENDLESS)) {
      Set<StoredDefinition> before = Set.copyOf(script.objects());
      script.add(script.compile(ddl));
      Set<StoredDefinition> after = Set.copyOf(script.objects());

      assertThat(script.isCopied()).isEqualTo(copies);
      assertThat(after).isNotEqualTo(before);
      assertThat(after).containsExactlyInAnyOrderElementsOf(SchemaPreview.objects(script.model()));
    }
  }
}
