package dev.lockstep.sql.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.catalog.Catalog;
import dev.lockstep.sql.catalog.ClientOptions;
import dev.lockstep.sql.catalog.Schema;
import dev.lockstep.sql.catalog.SchemaObject;
import dev.lockstep.sql.ddl.mode.ModeWarnings;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.runtime.connection.Connections;
import dev.lockstep.sql.runtime.stored.SqlMode;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A statement looks into the definitions of the tables that it concerns, and into no others. */
final class SchemaCostTest {
  private static final Set<String> TREES =
      Set.of("table", "columns", "parsedStored", "parsedWritten");

  private final Set<String> lookedInto = new TreeSet<>();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          SELECT * FROM information_schema.columns WHERE table_name = 't1'              | t1
          SELECT * FROM information_schema.tables t WHERE t.table_name IN ('t1', 't2')  | t1 t2
          SELECT * FROM information_schema.columns WHERE TRUE AND table_name LIKE 't%2' | t2
          SELECT * FROM information_schema.key_column_usage WHERE table_name = 't3'     | t0 t3
          SELECT * FROM pg_indexes WHERE tablename = 't0'                               | t0
          SELECT * FROM pg_class WHERE oid = 't0'::regclass                             | t0
          SELECT format_type(atttypid, -1) FROM pg_attribute WHERE attrelid = 't2'::regclass | t2
          SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 't3'::regclass | t0 t3
          SELECT obj_description('t1'::regclass)                                        | t1
          SELECT * FROM pg_tables WHERE tablename = 't1' OR tablename = 't2'   | t0 t1 t2 t3 t4
          SELECT * FROM pg_tables WHERE tablename NOT LIKE 't1'                | t0 t1 t2 t3 t4
          SELECT * FROM pg_tables a, pg_tables b WHERE a.tablename = 't1'      | t0 t1 t2 t3 t4
          """)
  void aQueryOfTheCatalogDescribesTheTablesThatItMayShow(String query, String tables)
      throws Exception {
    analyze(query);

    assertThat(String.join(" ", lookedInto)).isEqualTo(tables);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "CREATE TABLE fresh (id SERIAL PRIMARY KEY, up INT REFERENCES t1); DROP TABLE fresh",
        "ALTER TABLE t1 ADD note TEXT; CREATE INDEX ON t1 (note)",
        "ALTER TABLE t1 ALTER code SET NOT NULL",
        "ALTER TABLE t1 ADD CONSTRAINT again FOREIGN KEY (up) REFERENCES t0",
        "COMMENT ON TABLE t1 IS 'one'",
        "DROP TABLE t1"
      })
  void aDefinitionLeavesUnrelatedTablesAlone(String script) throws Exception {
    analyze(script);

    assertThat(lookedInto).isSubsetOf("t0", "t1");
  }

  private void analyze(String sql) throws Exception {
    List<String> definitions = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      definitions.add(
          "CREATE TABLE t%d (id INTEGER PRIMARY KEY AUTOINCREMENT, code TEXT UNIQUE, up INT%s)"
              .formatted(i, i == 0 ? "" : " REFERENCES t0"));
      definitions.add("CREATE INDEX i%d ON t%1$d (up)".formatted(i));
    }
    try (Connection empty = Connections.memory();
        SchemaCopy database = SchemaCopy.ofOnly(empty, definitions)) {
      SqlMode.markStandard(database.connection());
      Schema watched =
          new Schema(
              new SchemaReader()
                  .read(database.connection()).objects().stream().map(this::watch).toList());
      Catalog catalog = new Catalog(database.connection(), ClientOptions.DEFAULT, () -> watched);
      TextAnalysis.of(
          sql, database.connection(), new StatementCompiler(catalog, new ModeWarnings()));
    }
  }

  private SchemaObject watch(SchemaObject object) {
    return (SchemaObject)
        Proxy.newProxyInstance(
            SchemaObject.class.getClassLoader(),
            new Class<?>[] {SchemaObject.class},
            (proxy, method, arguments) -> {
              if (TREES.contains(method.getName())) {
                lookedInto.add(object.stored().table());
              }
              return method.invoke(object, arguments);
            });
  }
}
