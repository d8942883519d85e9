package dev.lockstep.testkit.dialect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.jdbc.metadata.MetaDataSource;
import dev.lockstep.jdbc.metadata.PostgresMetaData;
import dev.lockstep.testkit.LocalCluster;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The translation of a catalog query holds the rows that the node has described for it. */
@Tag("slow")
final class MetaDataCostIT {
  private final List<String> queries = new ArrayList<>();

  @Test
  void metadataOfOneTableDescribesNoUnrelatedTable(@TempDir Path data) throws Exception {
    try (LocalCluster node = LocalCluster.start(data, 1);
        Connection connection = DriverManager.getConnection(node.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute(
          """
          CREATE TABLE "It's" (id SERIAL PRIMARY KEY);
          CREATE TABLE probe (id SERIAL PRIMARY KEY, up INT REFERENCES "It's");
          CREATE INDEX by_up ON probe (up);
          CREATE TABLE unrelated (id SERIAL PRIMARY KEY, up INT UNIQUE REFERENCES unrelated)
          """);
      DatabaseMetaData metaData = new PostgresMetaData(recording(connection));

      metaData.getTables(null, "public", "probe", new String[] {"TABLE"});
      metaData.getColumns(null, "public", "probe", "%");
      metaData.getPrimaryKeys(null, "public", "probe");
      metaData.getIndexInfo(null, "public", "probe", false, true);
      metaData.getImportedKeys(null, "public", "probe");
      metaData.getExportedKeys(null, "public", "It's");

      assertThat(translations(statement))
          .contains("by_up", "probe_up_fkey")
          .doesNotContain("unrelated");
    }
  }

  /** With {@code OR FALSE}, the node cannot use a condition to leave tables out. */
  @Test
  void conditionsOnATablesNameLoseNoRows(@TempDir Path data) throws Exception {
    try (LocalCluster node = LocalCluster.start(data, 1);
        Connection connection = DriverManager.getConnection(node.jdbcUrl());
        Statement statement = connection.createStatement()) {

      statement.execute(
          """
          CREATE TABLE Shop (b INT, a INT, PRIMARY KEY (a, b));
          CREATE TABLE "Shop_Item" (a INT, b INT, FOREIGN KEY (b, a) REFERENCES shop (b, a));
          CREATE VIEW shopxitem AS SELECT a FROM "Shop_Item"
          """);
      String join = "information_schema.tables t LEFT JOIN information_schema.columns c";
      for (String query :
          List.of(
              "information_schema.columns WHERE table_name = 'shop'",
              "information_schema.columns WHERE table_name LIKE 'Shop\\_Item' ESCAPE '\\'",
              "information_schema.columns WHERE table_name LIKE 'Shop!_%' ESCAPE '!'",
              "information_schema.columns WHERE table_name LIKE '%op_item'",
              "information_schema.key_column_usage WHERE table_name IN ('Shop_Item', 'x')",
              join + " ON c.table_name <> t.table_name WHERE c.table_name = 'shop'",
              join + " ON c.table_name <> t.table_name WHERE t.table_name = 'shop'",
              join + " USING (table_name) WHERE table_name = 'shop'")) {
        assertThat(rows(statement, "SELECT * FROM " + query))
            .as(query)
            .isNotEmpty()
            .containsExactlyInAnyOrderElementsOf(
                rows(statement, "SELECT * FROM " + query + " OR FALSE"));
      }
    }
  }

  private String translations(Statement statement) throws SQLException {
    List<String> all = new ArrayList<>();
    for (String query : queries) {
      all.addAll(rows(statement, "EXPLAIN LOCKSTEP " + query));
    }
    return all.toString();
  }

  private static List<String> rows(Statement statement, String query) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (ResultSet row = statement.executeQuery(query)) {
      while (row.next()) {
        StringBuilder values = new StringBuilder();
        for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
          values.append(row.getString(i)).append('|');
        }
        rows.add(values.toString());
      }
    }
    return rows;
  }

  private MetaDataSource recording(Connection connection) {
    return (MetaDataSource)
        Proxy.newProxyInstance(
            MetaDataSource.class.getClassLoader(),
            new Class<?>[] {MetaDataSource.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "prepare" -> {
                    String query = (String) arguments[0];
                    queries.add(query.replace("LIKE ?", "LIKE '%'").replace("?", "NULL"));
                    yield connection.prepareStatement(query);
                  }
                  case "connection" -> connection;
                  case "database" -> connection.getCatalog();
                  case "isStandardMode" -> true;
                  case "describesOtherTypesAsText" -> false;
                  case "resultOf" -> null;
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }
}
