package dev.lockstep.testkit.dialect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.testkit.junit.LockstepExtension;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** No property of a URL changes what a statement is translated to. */
final class OneTranslationIT {
  /** Each of these had several translations up to 0.5.0. */
  private static final List<String> STATEMENTS =
      List.of(
          "SELECT total / parts, avg(total) OVER (), sold::date FROM sale",
          "SELECT id FROM sale WHERE stars = 4.2",
          "SELECT * FROM sale JOIN sale b USING (parts)",
          "SELECT oid FROM pg_namespace",
          "UPDATE sale SET parts = 1 FROM sale b RETURNING *",
          "CREATE VIEW Counted AS SELECT count(*) FROM sale",
          "CREATE TABLE visit (n SERIAL, at TIMESTAMP DEFAULT now())",
          "CREATE SCHEMA app");

  @RegisterExtension static final LockstepExtension LOCKSTEP = LockstepExtension.oneNode();

  @Test
  void everyAcceptedDialectGivesTheTranslationOfThePlainUrl() throws SQLException {
    try (Connection connection = DriverManager.getConnection(LOCKSTEP.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE TABLE sale (id INT, total NUMERIC(10,2), parts INT, sold TIMESTAMPTZ, stars"
              + " REAL)");
    }
    List<String> plain = translations("");

    for (String properties :
        List.of(
            "dialect=postgresql15",
            "dialect=postgresql",
            "dialect=lockstep",
            "sqlMode=standard",
            "sqlMode=any",
            "realSchemas=true&numericOids=true&literalFloats=true&longQuotients=true")) {
      assertThat(translations("?" + properties)).as(properties).isEqualTo(plain);
    }
  }

  private static List<String> translations(String properties) throws SQLException {
    List<String> lines = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection(LOCKSTEP.jdbcUrl() + properties);
        Statement statement = connection.createStatement()) {
      for (String sql : STATEMENTS) {
        try (ResultSet rows = statement.executeQuery("EXPLAIN LOCKSTEP " + sql)) {
          while (rows.next()) {
            lines.add(rows.getString(1) + ": " + rows.getString(2));
          }
        }
      }
    }
    return lines;
  }
}
