package dev.lockstep.calcite.written;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.catalog.CatalogRow;
import dev.lockstep.sql.catalog.ClientOptions;
import dev.lockstep.sql.catalog.ObjectId;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.catalog.SchemaObject.Kind;
import dev.lockstep.sql.catalog.StoredCatalog;
import dev.lockstep.sql.file.PlainFile;
import dev.lockstep.sql.file.PlainFileMode;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.runtime.stored.ObjectNumbers;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StoredCatalogTest {
  private static final String SCHEMA =
      """
      CREATE TYPE mood AS ENUM ('sad', 'glad');
      CREATE DOMAIN amount AS INT CHECK (VALUE > 0);
      CREATE SEQUENCE s;
      CREATE TABLE t (id INT PRIMARY KEY, n INT, m mood, a amount, name TEXT);
      CREATE INDEX i ON t (lower(name));
      CREATE VIEW v AS SELECT n + 1 AS x FROM t;
      CREATE VIEW w AS SELECT x FROM v;
      CREATE TRIGGER r AFTER DELETE ON t BEGIN SELECT old.n; END;
      CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NEW; END $$;
      CREATE TRIGGER g AFTER INSERT ON t FOR EACH ROW EXECUTE FUNCTION f()
      """;

  @TempDir Path directory;
  private Path file;
  private Database db;

  @BeforeEach
  void open() throws Exception {
    file = directory.resolve("db");
    db = Database.inStandardMode(file);
  }

  @AfterEach
  void close() throws Exception {
    db.close();
  }

  /** Checks that exactly the objects of SQLite's schema have rows, each with an OID of its own. */
  static void checkAgreement(Database db) throws SQLException {
    assertThat(db.storedRows()).isEqualTo(rows(db));
    assertThat(db.storedRows().values())
        .extracting(CatalogRow::oid)
        .doesNotHaveDuplicates()
        .allMatch(oid -> oid >= ObjectNumbers.FIRST && oid % ObjectNumbers.STRIDE == 0);
  }

  private static Map<ObjectId, CatalogRow> rows(Database db) throws SQLException {
    return db.schema().objects().stream()
        .filter(object -> object.kind() != Kind.INTERNAL)
        .collect(Collectors.toMap(SchemaObject::id, SchemaObject::row));
  }

  private int oid(String name) throws SQLException {
    return db.schema().relation(name).oid();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ALTER TABLE t RENAME TO u",
        "ALTER TABLE t RENAME TO \"Two\"",
        "ALTER TABLE t RENAME TO u; ALTER TABLE u RENAME TO x",
        "ALTER TABLE t RENAME n TO k",
        "ALTER TABLE t ALTER n TYPE DECIMAL(5,2)",
        "ALTER TABLE t ADD CHECK (n > 0), ALTER n SET NOT NULL",
        "ALTER INDEX i RENAME TO j",
        "ALTER VIEW v RENAME TO u",
        "ALTER SEQUENCE s RENAME TO u",
        "ALTER TYPE mood RENAME TO temper",
        "ALTER TYPE mood ADD VALUE 'calm'",
        "ALTER DOMAIN amount RENAME TO quantity",
        "ALTER FUNCTION f() RENAME TO h",
        "ALTER TRIGGER g ON t RENAME TO h",
        "COMMENT ON VIEW v IS 'more'; SELECT 1",
        "CREATE OR REPLACE VIEW v AS SELECT n + 2 AS x FROM t; SELECT 1"
      })
  void objectsKeepTheirRows(String change) throws Exception {
    db.run(SCHEMA);
    Set<CatalogRow> before = Set.copyOf(db.storedRows().values());

    db.run(change);

    assertThat(db.storedRows().values()).containsExactlyInAnyOrderElementsOf(before);
    checkAgreement(db);
  }

  @Test
  void objectsKeepTheirOidsInAnotherSchema() throws Exception {
    ClientOptions options = ClientOptions.DEFAULT;

    db.run(SCHEMA + "; CREATE SCHEMA a", options);
    Set<CatalogRow> before = Set.copyOf(db.storedRows().values());

    db.run(
        "ALTER TABLE t SET SCHEMA a; ALTER TYPE mood SET SCHEMA a; ALTER SCHEMA a RENAME TO b",
        options);

    assertThat(db.storedRows().values()).containsExactlyInAnyOrderElementsOf(before);
    checkAgreement(db);
  }

  @Test
  void anOldNameGetsAnotherOid() throws Exception {
    db.run("CREATE TABLE t (n INT)");
    int first = oid("t");

    db.run("ALTER TABLE t RENAME TO old; CREATE TABLE t (n INT)");

    assertThat(oid("old")).isEqualTo(first);
    assertThat(oid("t")).isNotEqualTo(first);
    assertThat(db.schema().byOid(first).name()).isEqualTo("old");
  }

  @Test
  void aDroppedObjectLeavesNothingToItsSuccessorInTheSameRequest() throws Exception {
    db.run("CREATE VIEW v AS SELECT 1 AS n; ALTER VIEW v RENAME TO x");
    int dropped = oid("x");

    db.run("DROP VIEW x; CREATE TABLE x (n INT)");

    assertThat(oid("x")).isNotEqualTo(dropped);
    assertThat(db.schema().relation("x").row().dialect()).isNull();
  }

  @Test
  void olderObjectsKeepTheirOidsWhenTheyGetRows() throws Exception {
    List<String> rivals = namesWithOneHash();
    for (String name : rivals) {
      db.runWithoutTexts("CREATE TABLE " + name + " (n INT)");
    }
    Map<ObjectId, CatalogRow> before = rows(db);
    assertThat(db.storedRows()).isEmpty();
    String winner = rivals.get(oid(rivals.get(0)) < oid(rivals.get(1)) ? 0 : 1);

    db.run("DROP TABLE " + winner);

    before.remove(ObjectId.ofRelation(winner));
    assertThat(db.storedRows()).isEqualTo(before);
  }

  private static List<String> namesWithOneHash() {
    Map<Integer, String> names = new HashMap<>();
    for (int i = 0; ; i++) {
      String name = "t" + i;
      String rival = names.put(ObjectNumbers.take(false, name, new HashSet<>()), name);
      if (rival != null) {
        return List.of(name, rival);
      }
    }
  }

  @Test
  void aViewKeepsItsDialectWhenItIsRecompiled() throws Exception {
    db.run("CREATE TABLE t (n INT)");
    db.run("CREATE VIEW v AS SELECT n + 1 AS x FROM t");

    db.run("ALTER TABLE t ALTER n TYPE DECIMAL(5,2)");
    assertThat(db.schema().relation("v").row().dialect()).isEqualTo("POSTGRESQL");

    db.run("CREATE OR REPLACE VIEW v AS SELECT n + 2 AS x FROM t");
    assertThat(db.schema().relation("v").row().dialect()).isEqualTo("POSTGRESQL");
  }

  @Test
  void aRowOverridesWhatTheStoredFormSays() throws Exception {
    db.run(SCHEMA);
    describeAsPartOfT("s");

    db.run("ALTER TABLE t RENAME TO u");

    Schema schema = db.schema();
    SchemaObject part = schema.relation("s");
    assertThat(part.kind()).isEqualTo(Kind.SHADOW_TABLE);
    assertThat(part.definition()).isEqualTo("CREATE PART 'é'");
    assertThat(schema.ownedBy(ObjectId.ofRelation("u"))).contains(part);
    assertThat(db.query(SchemaReader.CATALOG_QUERY))
        .containsExactly("s 0 " + part.oid() + " SHADOW_TABLE u null CREATE PART 'é'");
  }

  private void describeAsPartOfT(String name) throws SQLException {
    CatalogRow row =
        CatalogRow.EMPTY
            .withKind(Kind.SHADOW_TABLE)
            .withOwner(ObjectId.ofRelation("t"))
            .withDefinition("CREATE PART 'é'");
    db.updateFile(StoredCatalog.update(ObjectId.ofRelation(name), row));
  }

  @Test
  void aPlainFileCarriesTheCatalog() throws Exception {
    db.run(SCHEMA + "; ALTER VIEW v RENAME TO u; CREATE TABLE v (n INT); CREATE TABLE p (n INT)");
    describeAsPartOfT("p");
    Map<ObjectId, CatalogRow> before = db.storedRows();

    exportAndRestore("SELECT 1");

    assertThat(db.storedRows()).isEqualTo(before);
  }

  @Test
  void anObjectThatAnotherProgramHasChangedKeepsOnlyItsOid() throws Exception {
    db.run("CREATE TABLE t (n INT); CREATE TABLE o (n INT); ALTER TABLE o RENAME TO p");
    describeAsPartOfT("p");
    int oid = oid("p");

    exportAndRestore("ALTER TABLE p ADD more TEXT");

    assertThat(db.schema().relation("p").row()).isEqualTo(CatalogRow.EMPTY.withOid(oid));
    checkAgreement(db);
  }

  private void exportAndRestore(String change) throws Exception {
    db.close();
    PlainFile.make(file);
    try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = plain.createStatement()) {
      statement.execute(change);
    }
    PlainFileMode.restore(file);
    db = new Database(file);
  }
}
