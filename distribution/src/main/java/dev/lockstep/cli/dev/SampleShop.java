package dev.lockstep.cli.dev;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** The music shop of {@code examples/shop}, whose files the build copies into this jar. */
final class SampleShop {
  static final String FIRST_QUERY = "SELECT Name, UnitPrice FROM Track LIMIT 5";

  private static final Pattern TABLE = Pattern.compile("CREATE TABLE (\\w+)");
  private static final CSVFormat FORMAT =
      CSVFormat.DEFAULT.builder().setHeader().setSkipHeaderRecord(true).setNullString("\\N").get();

  private SampleShop() {}

  /** Loads the shop in one transaction. Returns false if the database has tables already. */
  static boolean loadIfEmpty(Connection connection) throws SQLException, IOException {
    try (ResultSet tables =
        connection.getMetaData().getTables(null, null, "%", new String[] {"TABLE"})) {
      if (tables.next()) {
        return false;
      }
    }
    connection.setAutoCommit(false);
    String schema = read("db/migration/V1__tables.sql");
    try (Statement statement = connection.createStatement()) {
      statement.execute(schema);
    }
    // Fill the tables in schema order, in which each table follows the tables that it references.
    for (Matcher table = TABLE.matcher(schema); table.find(); ) {
      fill(connection, table.group(1));
    }
    connection.commit();
    return true;
  }

  private static void fill(Connection connection, String table) throws SQLException, IOException {
    try (CSVParser rows = CSVParser.parse(read("chinook/" + table + ".csv"), FORMAT);
        PreparedStatement insert =
            connection.prepareStatement(insertion(table, rows.getHeaderNames()))) {
      for (CSVRecord row : rows) {
        for (int i = 0; i < row.size(); i++) {
          insert.setString(i + 1, row.get(i));
        }
        insert.addBatch();
      }
      insert.executeBatch();
    }
  }

  private static String insertion(String table, List<String> columns) {
    return "INSERT INTO %s (%s) VALUES (?%s)"
        .formatted(table, String.join(", ", columns), ", ?".repeat(columns.size() - 1));
  }

  private static String read(String name) throws IOException {
    try (InputStream file = SampleShop.class.getResourceAsStream("/sample/" + name)) {
      if (file == null) {
        throw new IOException("the sample's file " + name + " is not on the class path");
      }
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
