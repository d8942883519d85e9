package dev.lockstep.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.importer.Importer;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Rows that were exported are all there when they are imported again, and the same. */
final class CsvRoundTripPropertyTest {
  private static final String[] PIECES = {
    "a", "é", " ", ",", ";", "\t", "\"", "'", "\n", "\r\n", "\r", "=1+1", "-5", "n/a", "\uFEFF",
    "\\"
  };

  @Provide
  Arbitrary<List<List<String>>> rows() {
    Arbitrary<String> text =
        Arbitraries.of(PIECES).list().ofMaxSize(4).map(pieces -> String.join("", pieces));
    return Arbitraries.integers()
        .between(1, 3)
        .flatMap(width -> text.injectNull(0.3).list().ofSize(width).list().ofMaxSize(6));
  }

  @Property(tries = 300)
  void exportedRowsComeBack(@ForAll("rows") List<List<String>> rows) throws Exception {
    int width = rows.isEmpty() ? 1 : rows.get(0).size();
    List<String> names = List.of("a", "b", "c").subList(0, width);
    // Of several columns the key is never NULL, as in a table with one.
    List<List<String>> kept =
        rows.stream().filter(row -> width == 1 || row.get(0) != null).toList();
    Path file = Files.createTempFile("rows", ".csv");
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:");
        Statement statement = connection.createStatement()) {
      try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(file))) {
        RowPrinter printer = OutputFormat.CSV.printer(out);
        printer.columns(names);
        kept.forEach(row -> printer.row(new ArrayList<>(row)));
        printer.end();
      }
      statement.execute("CREATE TABLE t(" + String.join(" TEXT, ", names) + " TEXT)");

      Importer.importCsv(file, "t", connection, (doing, how) -> {});

      List<List<String>> found = new ArrayList<>();
      try (ResultSet result = statement.executeQuery("SELECT * FROM t ORDER BY rowid")) {
        while (result.next()) {
          String[] row = new String[width];
          for (int i = 0; i < width; i++) {
            row[i] = result.getString(i + 1);
          }
          found.add(Arrays.asList(row));
        }
      }
      assertThat(found).isEqualTo(kept);
    } finally {
      Files.delete(file);
    }
  }

  @Example
  void spreadsheetsMeetNoFormula() {
    StringWriter text = new StringWriter();
    RowPrinter printer = OutputFormat.SPREADSHEET.printer(new PrintWriter(text));
    printer.columns(List.of("name"));
    printer.row(List.of("=1+1", "@x", "\tb", "-a,b", "+49 30", "-5", -7, "a=b"));

    assertThat(text.toString())
        .startsWith("\uFEFFname")
        .contains("'=1+1,'@x,'\tb,\"'-a,b\",'+49 30,-5,-7,a=b");
  }
}
