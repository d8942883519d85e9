package dev.lockstep.sql.legacy.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.catalog.CatalogTable;
import dev.lockstep.sql.catalog.ForeignKey;
import dev.lockstep.sql.catalog.ObjectId;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.Sequence;
import dev.lockstep.sql.runtime.connection.Connections;
import dev.lockstep.sql.runtime.stored.SequenceUpdate;
import dev.lockstep.sql.runtime.stored.WrittenTexts;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SchemaReaderTest {
  private static final String SHOP = "CREATE TABLE shop (id INTEGER PRIMARY KEY AUTOINCREMENT)";

  private final SchemaReader reader = new SchemaReader();
  private Connection connection;

  @BeforeEach
  void open() throws SQLException {
    connection = Connections.memory();
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
  }

  @Test
  void findsWhatEachEncodingStandsFor() throws SQLException {
    Schema schema = everyKind();

    assertThat(schema.objects())
        .filteredOn(object -> object.kind() != SchemaObject.Kind.SHADOW_TABLE)
        .extracting(object -> object.kind() + " " + object.name())
        .containsExactly(
            "TABLE shop",
            "INTERNAL sqlite_sequence",
            "SEQUENCE numbers",
            "TABLE item",
            "INDEX by_name",
            "VIEW names",
            "TRIGGER item",
            "TYPE mood",
            "ROUTINE stamp",
            "FUNCTION_TRIGGER stamping",
            "SCHEMA_NAME billing",
            "VIRTUAL_TABLE docs");
    assertThat(schema.relation("DOCS_data").kind()).isEqualTo(SchemaObject.Kind.SHADOW_TABLE);
    assertThat(schema.name()).isEqualTo("billing");
    assertThat(schema.types().enumType("mood")).isNotNull();
  }

  @Test
  void findsOwnersCommentsAndSequences() throws SQLException {
    Schema schema = everyKind();
    SchemaObject item = schema.relation("item");

    assertThat(schema.ownedBy(ObjectId.ofRelation("ITEM")))
        .extracting(SchemaObject::name)
        .containsExactly("by_name", "item", "stamping");
    assertThat(item.comment()).isEqualTo("for sale");
    assertThat(item.comment("name")).isEqualTo("short");
    assertThat(item.comment("shop")).isNull();
    assertThat(schema.routines().objects("stamp").get(0).comment()).isEqualTo("does nothing");
    assertThat(schema.sequences().all())
        .containsExactly(
            new Sequence("numbers", "item", "id", false, 7),
            new Sequence("shop_id_seq", "shop", "id", true, 1));
  }

  @Test
  void findsDependencies() throws SQLException {
    Schema schema = everyKind();

    assertThat(schema.dependenciesOf(schema.relation("item")))
        .extracting(SchemaObject::name)
        .containsExactly("shop");
    assertThat(schema.dependentsOf(schema.relation("item")))
        .extracting(SchemaObject::name)
        .containsExactly("by_name", "names", "item", "stamping");
    assertThat(schema.dependentsOf(schema.routines().objects("stamp").get(0)))
        .extracting(SchemaObject::name)
        .containsExactly("stamping");
  }

  @Test
  void sharesUnchangedObjectsAndLeavesTheOldVersionAsItWas() throws SQLException {
    Schema before = everyKind();

    execute("ALTER TABLE item ADD note TEXT");
    Schema after = reader.read(connection);

    assertThat(after.objects())
        .filteredOn(object -> !before.objects().contains(object))
        .extracting(SchemaObject::name)
        .containsExactly("item");
    assertThat(before.relation("item").columns()).hasSize(3);
    assertThat(after.relation("item").columns()).hasSize(4);
  }

  @Test
  void aNewTextIsANewVersionOfTheObject() throws SQLException {
    execute(SHOP);
    assertThat(reader.read(connection).relation("shop").definition()).isEqualTo(SHOP);

    String written = "CREATE TABLE shop (id SERIAL PRIMARY KEY)";
    execute("PRAGMA writable_schema = ON", WrittenTexts.CREATE_TABLE);
    execute(WrittenTexts.store(SHOP, written));

    assertThat(reader.read(connection).relation("shop").definition()).isEqualTo(written);
  }

  @Test
  void readsAddedObjectsAsAFullListingWould() throws SQLException {
    everyKind();
    execute("CREATE TABLE later (code TEXT UNIQUE)", "CREATE INDEX by_code ON later (code)");

    assertThat(reader.readAdded(connection, Map.of(), stored -> null).objects())
        .extracting(object -> object.kind() + object.definition())
        .isEqualTo(
            new SchemaReader()
                .read(connection).objects().stream()
                    .map(object -> object.kind() + object.definition())
                    .toList());
  }

  /** In SQLite's mode, the catalog has the columns from SQLite. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "(a, b int, c Text, d varchar ( 10 ), e UNSIGNED big INT, f \"my type\", g 'integer')",
        "(a integer PRIMARY KEY, b NOT NULL, c NULL, d NOT NULL NULL)",
        "(a INTEGER PRIMARY KEY DESC)",
        "(a INTEGER, PRIMARY KEY (A DESC))",
        "(a INTEGER PRIMARY KEY) WITHOUT ROWID",
        "(a INT, b TEXT, c ANY, PRIMARY KEY (b COLLATE NOCASE, 'a')) STRICT",
        "(a TEXT, b TEXT, PRIMARY KEY (b, a))",
        "(a DEFAULT -1, b DEFAULT ( 1 + 2 ), c DEFAULT word, d DEFAULT \"x\", e DEFAULT ((3)))",
        "(a DEFAULT 1 DEFAULT 2, b DEFAULT NULL, c DEFAULT current_time, d DEFAULT x'00')",
        "(a, b INT GENERATED ALWAYS AS (a) STORED, c AS (a), d GENERATED ALWAYS AS (a))",
        "( /* COMMENT t */ a /* COMMENT c */ /* OWNS SEQUENCE s */ BIGINT /* x */ NOT NULL)"
      })
  void readsColumnsAsSqliteDoes(String body) throws SQLException {
    execute("CREATE TABLE t " + body);

    List<CatalogTable.Column> ofSqlite = SchemaReader.catalogOf(connection).columnsOf("t");

    assertThat(reader.read(connection).relation("t").columns()).isNotEmpty().isEqualTo(ofSqlite);
  }

  @Test
  void readsForeignKeysInSqlitesOrder() throws SQLException {
    execute(
        "CREATE TABLE c (Up REFERENCES p ON DELETE CASCADE ON DELETE SET NULL, b,"
            + " FOREIGN KEY (B, up) REFERENCES Q (x, y) ON UPDATE RESTRICT)");

    assertThat(reader.read(connection).relation("c").foreignKeys())
        .containsExactly(
            new ForeignKey(
                "c", List.of("b", "Up"), "Q", List.of("x", "y"), "NO ACTION", "RESTRICT"),
            new ForeignKey("c", List.of("Up"), "p", List.of(), "SET NULL", "NO ACTION"));
  }

  private Schema everyKind() throws SQLException {
    String function =
        "CREATE FUNCTION stamp() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END'";
    String trigger =
        "CREATE TRIGGER stamping BEFORE INSERT ON item FOR EACH ROW EXECUTE FUNCTION stamp()";
    execute(
        SHOP,
        "CREATE TABLE numbers " + SequenceNotes.starting(7) + SequenceUpdate.COLUMNS,
        "CREATE TABLE item ( /* COMMENT for sale */ id /* OWNS SEQUENCE numbers */ INT,"
            + " name /* COMMENT short */ TEXT UNIQUE, shop REFERENCES shop)",
        "CREATE INDEX by_name ON item (name)",
        "CREATE VIEW names AS SELECT name FROM item",
        "CREATE TRIGGER item AFTER DELETE ON item BEGIN DELETE FROM shop; END",
        TypeView.sql("mood", "CREATE TYPE mood AS ENUM ('glad')"),
        new RoutineView(RoutineView.nameOf("stamp"), function, "does nothing", true).sql(),
        new RoutineView(RoutineView.nameOf("item", "stamping"), trigger, null, true).sql(),
        SchemaNameView.sql("billing"),
        "CREATE VIRTUAL TABLE docs USING fts5 (body)");
    return reader.read(connection);
  }

  private void execute(String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }
}
