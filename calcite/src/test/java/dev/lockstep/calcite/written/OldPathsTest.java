package dev.lockstep.calcite.written;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.catalog.ClientOptions;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.legacy.schema.RoutineView;
import dev.lockstep.sql.syntax.routine.RoutineParser;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The routines in this test are stored as by 0.5.0, and must find what they found there. */
final class OldPathsTest {
  private static final String READ = "(SELECT name FROM item)";

  private Database db;

  @BeforeEach
  void open(@TempDir Path directory) throws Exception {
    db = Database.inStandardMode(directory.resolve("data.db"));
    db.run("CREATE SCHEMA north; CREATE SCHEMA south");
    for (String schema : List.of("public", "north", "south")) {
      db.run(
          """
          CREATE TABLE %1$s.item (name text);
          INSERT INTO %1$s.item VALUES ('%1$s');
          CREATE TABLE %1$s.note (name text)
          """
              .formatted(schema));
    }
    db.run("CREATE TABLE north.own (name text); INSERT INTO north.own VALUES ('own')");
  }

  @AfterEach
  void close() throws SQLException {
    db.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void definerSearchesItsOwnSchemaFirst(boolean isMigrated) throws Exception {
    plantFunction("north∷f", "SECURITY DEFINER", READ);
    plantFunction("g", "SECURITY DEFINER", READ);
    migrateIf(isMigrated);

    assertThat(value("north.f() || g()", "south, public")).isEqualTo("northpublic");
    assertThat(pathOf("north∷f")).containsExactly("north", "public");
    assertThat(pathOf("g")).containsExactly("public");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void definerKeepsTheCallersPathForWhatItsSchemasLack(boolean isMigrated) throws Exception {
    db.run(
        """
        CREATE FUNCTION kind(n numeric) RETURNS text LANGUAGE sql AS $$SELECT 'right'$$;
        CREATE FUNCTION north.kind(n int) RETURNS text LANGUAGE sql AS $$SELECT 'planted'$$
        """);
    plantFunction("inner_one", "", "(SELECT name FROM own)");
    plantFunction("f", "SECURITY DEFINER", READ + " || inner_one() || kind(1)");
    plantFunction("g", "SECURITY DEFINER", "current_schema()");
    migrateIf(isMigrated);

    assertThat(value("f()", "north, public")).isEqualTo("publicownright");
    assertThat(value("g()", "north, public")).isEqualTo("north");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void sharedTriggerFunctionSearchesTheSchemaOfEachTable(boolean isMigrated) throws Exception {
    plant(
        "CREATE FUNCTION named() RETURNS trigger\nLANGUAGE plpgsql AS $$BEGIN NEW.name := "
            + READ
            + "; RETURN NEW; END$$");
    String trigger =
        "CREATE TRIGGER a BEFORE INSERT ON %s.note FOR EACH ROW EXECUTE FUNCTION named()";
    db.run(trigger.formatted("north"));
    migrateIf(isMigrated);
    db.run(trigger.formatted("south"));

    db.run(
        "INSERT INTO north.note VALUES (NULL); INSERT INTO south.note VALUES (NULL)",
        ClientOptions.of("public", null));

    assertThat(db.query("TABLE north.note UNION ALL TABLE south.note"))
        .containsExactly("north", "south");
    assertThat(pathOf("named")).containsExactly("$table", "public");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void functionFollowsAViewOrItsDirectCaller(boolean isMigrated) throws Exception {
    plantFunction("f", "", READ);
    db.run("CREATE VIEW v AS SELECT f(); CREATE VIEW north.v AS SELECT f()");
    migrateIf(isMigrated);

    assertThat(value("(TABLE v) || (TABLE north.v) || f()", "south, public"))
        .isEqualTo("publicnorthsouth");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void bodyFindsItsOwnSchemaLast(boolean isMigrated) throws Exception {
    plantFunction("north∷f", "", READ + " || (SELECT name FROM own)");
    plantFunction("north∷g", "SET search_path TO 'south'", READ + " || (SELECT name FROM own)");
    migrateIf(isMigrated);

    assertThat(value("north.f() || north.g()", "public")).isEqualTo("publicownsouthown");
  }

  @Test
  void migrationChangesOnlyWhatABodyNeeds() throws Exception {
    plantFunction("constant", "", "'a'");
    plantFunction("north∷fixed", "SET search_path TO 'south'", READ);
    db.run("COMMENT ON FUNCTION constant() IS 'kept'");
    SchemaObject before = object("constant");
    assertThat(db.migrations()).hasSize(2);

    migrateIf(true);

    assertThat(object("constant").definition()).isEqualTo(before.definition());
    assertThat(object("constant").oid()).isEqualTo(before.oid());
    assertThat(object("constant").comment()).isEqualTo("kept");
    assertThat(pathOf("north∷fixed")).containsExactly("south");
  }

  @Test
  void onlyANewDefinitionEndsTheOldPath() throws Exception {
    plantFunction("north∷f", "", "(SELECT name FROM own)");
    db.run("ALTER FUNCTION north.f() STABLE; ALTER FUNCTION north.f() RENAME TO g");
    assertThat(value("north.g()", "public")).isEqualTo("own");

    db.run(object("north∷g").definition().replace("CREATE", "CREATE OR REPLACE"));

    assertThat(db.migrations()).isEmpty();
    assertThatThrownBy(() -> value("north.g()", "public")).hasMessageContaining("42P01");
  }

  private void plantFunction(String name, String clauses, String value) throws Exception {
    plant(
        "CREATE FUNCTION %s() RETURNS text\nLANGUAGE sql %s AS $$SELECT %s$$"
            .formatted(name, clauses, value));
  }

  private void plant(String definition) throws Exception {
    String view = RoutineView.nameOf(RoutineParser.routine(definition).name());
    db.plant(new RoutineView(view, definition, null, true).withOldPath(true).sql(), null, null);
  }

  private void migrateIf(boolean isWanted) throws Exception {
    assertThat(db.migrations()).isNotEmpty();
    if (isWanted) {
      for (String statement : db.migrations()) {
        db.run(statement);
      }
      assertThat(db.migrations()).isEmpty();
      for (SchemaObject each : db.schema().objects(SchemaObject.Kind.ROUTINE)) {
        assertThat(each.routine().searchPath()).isEqualTo(db.schema().pathOf(each.routine()));
      }
    }
  }

  /** Computes an expression in a statement into which its functions are folded. */
  private String value(String expression, String path) throws Exception {
    db.run(
        "DELETE FROM public.note; INSERT INTO public.note SELECT " + expression,
        ClientOptions.of(path, null));
    return db.query("TABLE note").getFirst();
  }

  private SchemaObject object(String routine) throws SQLException {
    return db.schema().routines().objects(routine).getFirst();
  }

  private List<String> pathOf(String routine) throws SQLException {
    return db.schema().pathOf(object(routine).routine());
  }
}
