package dev.lockstep.sql.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sql.runtime.connection.Connections;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import org.junit.jupiter.api.Test;

final class SchemaCopyTest {
  /** More tables than the copy keeps in {@code sqlite_schema} at a time while it creates them. */
  private static final int TABLES = 100;

  @Test
  void tablesCanBeRenamedBesideManyOthersWithAnIndex() throws Exception {
    try (Connection source = Connections.memory();
        Statement statement = source.createStatement()) {
      for (int i = 0; i < TABLES; i++) {
        statement.execute("CREATE TABLE t" + i + "(a)");
      }
      statement.execute("CREATE INDEX i ON t0(a)");
      try (SchemaCopy copy = SchemaCopy.of(source)) {
        copy.create("CREATE TABLE made(a)");
        copy.list();
        copy.execute("ALTER TABLE made RENAME TO renamed");

        try (Statement reading = copy.connection().createStatement();
            ResultSet rows =
                reading.executeQuery("SELECT count(*) FROM sqlite_schema WHERE type = 'table'")) {
          assertThat(rows.getInt(1)).isEqualTo(TABLES + 1);
        }
      }
    }
  }
}
