package dev.lockstep.calcite.written;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sql.runtime.function.FormatGate;
import dev.lockstep.sql.syntax.ViewOptions;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The options of a view are checked, and last as long as in PostgreSQL. */
final class ViewOptionsTest {
  @TempDir Path directory;

  private Database open(boolean isStandard) throws Exception {
    Path file = directory.resolve("db");
    Database db = isStandard ? Database.inStandardMode(file) : new Database(file);
    db.run("CREATE TABLE t (a INT, b INT)");
    return db;
  }

  private static ViewOptions optionsOf(String view, Database db) throws SQLException {
    return db.schema().relation(view).viewOptions();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void areSetAndReset(boolean isStandard) throws Exception {
    try (Database db = open(isStandard)) {
      db.run(
          "CREATE VIEW v (x) WITH (Security_Barrier, security_invoker = 'on') AS SELECT a FROM t");
      assertThat(optionsOf("v", db).clause())
          .isEqualTo(" WITH (security_barrier=true, security_invoker=on)");
      assertThat(optionsOf("v", db).isSecurityInvoker()).isTrue();
      assertThat(FormatGate.newFeatureIn(db.schema().relation("v").stored().sql(), 6)).isNotNull();

      db.run("ALTER VIEW v SET (security_invoker = FALSE), RESET (security_barrier, unknown)");
      assertThat(optionsOf("v", db).clause()).isEqualTo(" WITH (security_invoker=false)");
      assertThat(optionsOf("v", db).isSecurityInvoker()).isFalse();

      db.run(
          "ALTER TABLE v SET (security_invoker); ALTER VIEW IF EXISTS no SET (security_barrier)");
      assertThat(optionsOf("v", db).isSecurityInvoker()).isTrue();
      db.run("ALTER VIEW IF EXISTS v RESET (security_invoker)");
      assertThat(optionsOf("v", db).all()).isEmpty();

      db.run("CREATE OR REPLACE VIEW v (x) WITH (security_invoker) AS SELECT a FROM t");
      assertThat(optionsOf("v", db).isSecurityInvoker()).isTrue();
      db.run("CREATE OR REPLACE VIEW v (x) AS SELECT a FROM t");
      assertThat(optionsOf("v", db).all()).isEmpty();
      assertThat(db.query("SELECT x FROM v")).isEmpty();
    }
  }

  @Test
  void followTheView() throws Exception {
    try (Database db = open(true)) {
      db.run("CREATE VIEW v WITH (security_barrier) AS SELECT a, b FROM t");
      db.run("COMMENT ON VIEW v IS 'mine'; ALTER VIEW v SET (security_invoker)");
      db.run("ALTER TABLE t RENAME a TO c; ALTER TABLE t ALTER b TYPE TEXT");
      db.run("ALTER VIEW v RENAME TO w; CREATE SCHEMA s; ALTER VIEW w SET SCHEMA s");
      db.run("ALTER VIEW s.w SET (security_barrier = off)");

      assertThat(db.query("SELECT relname, reloptions FROM pg_class WHERE reloptions IS NOT NULL"))
          .containsExactly("w {security_invoker=true,security_barrier=off}");
      assertThat(db.text("s∷w"))
          .contains("mine", "WITH (security_invoker=true, security_barrier=off) AS SELECT");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void areChecked(boolean isStandard) throws Exception {
    try (Database db = open(isStandard)) {
      db.run("CREATE VIEW v AS SELECT a FROM t");
      Map.of(
              "CREATE VIEW w WITH (security_barier) AS SELECT 1", "22023",
              "CREATE VIEW w WITH (security_barrier = '*/') AS SELECT 1", "22023",
              "CREATE VIEW w WITH (security_barrier, security_barrier) AS SELECT 1", "22023",
              "CREATE VIEW w WITH (check_option = local) AS SELECT 1", "0AL01",
              "ALTER VIEW v SET (fillfactor = 50)", "22023",
              "ALTER VIEW t SET (security_barrier)", "42809",
              "ALTER VIEW w SET (security_barrier)", "42P01")
          .forEach((sql, state) ->
              assertThatThrownBy(() -> db.run(sql), sql).hasMessageContaining(state));
    }
  }
}
