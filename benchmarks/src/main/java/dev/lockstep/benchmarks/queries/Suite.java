package dev.lockstep.benchmarks.queries;

import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** Tables, and the statements that are timed on them. */
public enum Suite {
  SHOP,

  /** The shop's tables, with statements as libraries and reports write them. */
  LIBRARIES,
  TPCH;

  /** Returns the suite whose tables this one uses. */
  public Suite tables() {
    return this == LIBRARIES ? SHOP : this;
  }

  /** Creates and fills the tables, unless an earlier run has done that. */
  public void load(Connection connection, double scale) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE IF NOT EXISTS loaded (scale DOUBLE PRECISION)");
      try (ResultSet row = statement.executeQuery("SELECT 1 FROM loaded")) {
        if (row.next()) {
          return;
        }
      }
      switch (this) {
        case SHOP, LIBRARIES -> Shop.load(connection, scale);
        case TPCH -> Tpch.load(connection, scale);
      }
      statement.execute("VACUUM ANALYZE");
      statement.execute("INSERT INTO loaded VALUES (" + scale + ")");
    }
  }

  public List<Query> queries() {
    return switch (this) {
      case SHOP -> Query.parseAll(resource("queries/shop.txt"));
      case LIBRARIES -> Query.parseAll(resource("queries/libraries.txt"));
      case TPCH -> Tpch.queries();
    };
  }

  static String resource(String name) {
    try {
      return Resources.toString(Resources.getResource(name), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void execute(Connection connection, String script) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : Splitter.on(';').trimResults().omitEmptyStrings().split(script)) {
        statement.execute(sql);
      }
    }
  }
}
