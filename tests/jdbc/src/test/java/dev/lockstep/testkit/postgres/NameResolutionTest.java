package dev.lockstep.testkit.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.catalog.ClientOptions;
import dev.lockstep.sql.catalog.Namespace;
import dev.lockstep.sql.ddl.handler.SchemaChanges;
import dev.lockstep.sql.legacy.schema.SchemaReader;
import dev.lockstep.sql.legacy.schema.SchemaView;
import dev.lockstep.sql.resolve.NameResolution;
import dev.lockstep.sql.runtime.connection.SqliteWriter;
import dev.lockstep.sql.runtime.error.StatementException;
import dev.lockstep.sql.runtime.stored.SqlMode;
import dev.lockstep.sql.syntax.text.ClientTokens;
import dev.lockstep.sql.syntax.text.SqlToken;
import java.nio.file.Path;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Names are resolved before any stage has checked a statement, so the text may be anything. */
final class NameResolutionTest {
  private int resolved;

  @Test
  @Tag("slow")
  @Tag("release")
  void brokenStatementIsResolvedOrRefused(@TempDir Path directory) throws Exception {
    try (SqliteWriter writer = SqliteWriter.open(directory.resolve("schemas"))) {
      SqlMode.markStandard(writer.connection());
      try (Statement statement = writer.connection().createStatement()) {
        statement.execute(SchemaView.sql("billing"));
      }
      ClientOptions options = ClientOptions.of("billing", null);
      Namespace namespace = new SchemaReader().catalog(writer.connection(), options).namespace();

      for (Script script : Script.all()) {
        for (Script.Case each : script.cases()) {
          String sql = ClientTokens.withStandardQuotes(each.sql());
          for (SqlToken token : ClientTokens.of(sql)) {
            resolve(sql.substring(0, token.end()), namespace);
            resolve(sql.substring(0, token.start()) + sql.substring(token.end()), namespace);
          }
        }
      }
    }

    assertThat(resolved).isGreaterThan(10_000);
  }

  private void resolve(String sql, Namespace namespace) {
    try {
      if (SchemaChanges.commandIn(sql) == null) {
        NameResolution.ofStatement(sql, namespace);
        resolved++;
      }
    } catch (StatementException refused) {
      // Most of these texts are invalid.
    } catch (RuntimeException crash) {
      throw new AssertionError(sql, crash);
    }
  }
}
