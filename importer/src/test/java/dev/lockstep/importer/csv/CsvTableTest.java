package dev.lockstep.importer.csv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.importer.api.CsvOptions;
import dev.lockstep.importer.api.ImportException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files as spreadsheets, programs and people save them. */
final class CsvTableTest {
  private static final List<TableColumn> PEOPLE =
      List.of(
          new TableColumn("id", "INTEGER", true),
          new TableColumn("name", "TEXT", false),
          new TableColumn("price", "DECIMAL(10,2)", false));

  private static final List<TableColumn> NOTES = List.of(new TableColumn("note", "TEXT", false));

  @TempDir Path directory;

  /** Each has the same two rows; / ends a line. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "id,name,price/1,Zoë,12.5/2,,1000.75/",
        "id,name,price/1,Zoë,12.5/2,,1000.75",
        "ID, Name, Price/1, Zoë, 12.5/2, , 1000.75/",
        "id ,name ,price /1,Zoë,12.5/2,,1000.75/",
        "\"id\",\"name\",\"price\"/\"1\",\"Zoë\",\"12.5\"/\"2\",,\"1000.75\"/",
        "price,id,name/12.5,1,Zoë/1000.75,2,/",
        "id;name;price/1;Zoë;12,5/2;;1.000,75/",
        "id\tname\tprice/1\tZoë\t12,5/2\t\t1000,75/",
        "id|name|price/1|Zoë|12.5/2||1000.75/",
        "sep=;/id;name;price/1;Zoë;12,5/2;;1.000,75/",
        "\"id\";\"name\";\"price\"/\"1\";\"Zoë\";\"12,5\"/\"2\";;\"1.000,75\"/",
        "sep=,/id,name,price/1,Zoë,12.5/2,,1000.75/",
        "id,name,price,/1,Zoë,12.5,/2,,1000.75,/",
        "id,name,price/1,Zoë,12.5,/2,,1000.75,/",
        "id,name,price/1,Zoë,12.5/   //2,,1000.75/,,/,,//",
        "Price list,,/,,/id,name,price/1,Zoë,12.5/2,,1000.75/",
        "Price list;;/;;/id;name;price/1;Zoë;12,5/2;;1000,75/",
        "# Exported: today/# By: Ann, Bob/id,name,price/1,Zoë,12.5/2,,1000.75/",
        "```csv/id,name,price/1,Zoë,12.5/2,,1000.75/```/",
        "id,name,price/1,Zoë,$12.50/2,,\"$1,000.75\"/",
        "id,name,price/,,$/1,Zoë,12.5/2,,1000.75/",
        "id,name,price/1,Zoë,12.5/2,,1000.75/Total,,1013.25/",
        "id;name;price/1;Zoë;12,5/2;;1.000,75/;;/Summe;;1.013,25/",
      })
  void rowsAreTheSameHoweverTheFileIsSaved(String text) throws Exception {
    for (String end : List.of("\n", "\r\n", "\r")) {
      List<String> rows = read(text.replace("/", end), StandardCharsets.UTF_8, PEOPLE);

      assertThat(rows).hasSize(2);
      assertThat(rows.get(0)).matches("1,Zoë,12.50?");
      assertThat(rows.get(1)).isEqualTo("2,null,1000.75");
    }
  }

  @Test
  void encodingIsSeenOrNamed() throws Exception {
    String text = "id,name\n1,Zoë\n";
    for (Charset charset : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
      assertThat(read("\uFEFF" + text, charset, PEOPLE)).containsExactly("1,Zoë");
      assertThat(read(text, charset, PEOPLE)).containsExactly("1,Zoë");
    }
    assertThat(read("\uFEFF" + text, StandardCharsets.UTF_8, PEOPLE)).containsExactly("1,Zoë");

    assertThatThrownBy(() -> read(text, Charset.forName("windows-1252"), PEOPLE))
        .hasMessageContaining("f.csv:2: this line is not in UTF-8; name its encoding")
        .hasMessageContaining("windows-1252 reads '1,Zoë'");
  }

  @Test
  void emptyLinesOfOneColumnAreItsNulls() throws Exception {
    String exported = "note\na\n\n\"\"\n\n";

    assertThat(read(exported, StandardCharsets.UTF_8, NOTES))
        .containsExactly("a", "null", "", "null");
    assertThat(read(exported, StandardCharsets.UTF_8, NOTES, "--empty-rows=skip"))
        .containsExactly("a", "");
    List<TableColumn> key = List.of(new TableColumn("note", "TEXT", true));
    assertThat(read(exported, StandardCharsets.UTF_8, key)).containsExactly("a", "");
  }

  @Test
  void emptyRowsWithoutAKeyAreAskedFor() throws Exception {
    String text = "name,price\nAnn,1\n,\n";

    assertThatThrownBy(() -> read(text, StandardCharsets.UTF_8, PEOPLE))
        .hasMessageContaining("f.csv:3:1: this row is empty; use --empty-rows skip");
    assertThat(read(text, StandardCharsets.UTF_8, PEOPLE, "--empty-rows=skip"))
        .containsExactly("Ann,1");
    assertThat(read(text, StandardCharsets.UTF_8, PEOPLE, "--empty-rows=keep"))
        .containsExactly("Ann,1", "null,null");
  }

  @Test
  void whatIsNoRowCanBeLeftOut() throws Exception {
    String text = "id,name,price\n?,,$\n1,Ann,2\nTotal,,3\n";

    assertThatThrownBy(() -> read(text, StandardCharsets.UTF_8, PEOPLE, "--from-line=3"))
        .hasMessageContaining("f.csv:4:1: 'Total' for column id (INTEGER) is not a number")
        .hasMessageContaining("--to-line");
    assertThat(read(text, StandardCharsets.UTF_8, PEOPLE, "--from-line=3", "--to-line=3"))
        .containsExactly("1,Ann,2");
  }

  @Test
  void restartReadsNumbersAsTheRowsBeforeItShow() throws Exception {
    String text = "id,name,price\n1,Ann,\"0,5\"\nno row\n2,Bob,1.234\n";

    assertThat(read(text, StandardCharsets.UTF_8, PEOPLE, "--from-line=4"))
        .containsExactly("2,Bob,1234");
  }

  @Test
  void columnsThatTheTableDoesNotHaveAreNamed() throws Exception {
    String text = "id,name,seen\n1,Ann,yes\n";

    assertThatThrownBy(() -> read(text, StandardCharsets.UTF_8, PEOPLE))
        .hasMessageContaining("f.csv:1:1: people has no column 'seen', but [id, name, price]")
        .hasMessageContaining("--skip-columns 'seen'");
    assertThat(read(text, StandardCharsets.UTF_8, PEOPLE, "--skip-columns=seen"))
        .containsExactly("1,Ann");
    assertThatThrownBy(() -> read("id,name,\n1,Ann,x\n", StandardCharsets.UTF_8, PEOPLE))
        .hasMessageContaining("f.csv:2:7: 'x' is in column 3, which has no name in line 1");
    assertThatThrownBy(() -> read("1,Ann\n2,Bob\n", StandardCharsets.UTF_8, PEOPLE))
        .hasMessageContaining("f.csv:1:1: the first row must name the columns of people");
    assertThatThrownBy(() -> read("", StandardCharsets.UTF_8, PEOPLE))
        .hasMessageContaining("f.csv is empty");
    assertThatThrownBy(() -> read("id;a b\n1;2\n", StandardCharsets.UTF_8, List.of()))
        .hasMessageContaining("CREATE TABLE \"people\" (\"id\" TEXT, \"a b\" TEXT)");
  }

  @Test
  void rowsAboveTheNamesAreNeverLost() {
    assertThatThrownBy(() -> read("1,Ann\n2,Bob\nid,name\n3,Cy\n", StandardCharsets.UTF_8, PEOPLE))
        .hasMessageContaining("--header-line 3");
  }

  @Test
  void rowWithValuesInSkippedColumnsOnlyIsNoRowOfUnits() throws Exception {
    String text = "name,price,seen\n,,yes\nAnn,1,no\n";

    assertThat(read(text, StandardCharsets.UTF_8, PEOPLE, "--skip-columns=seen"))
        .containsExactly("null,null", "Ann,1");
  }

  @Test
  void rawValuesKeepTheirSpaces() throws Exception {
    String text = "id, name\n1, Ann\n";

    assertThat(read(text, StandardCharsets.UTF_8, PEOPLE)).containsExactly("1,Ann");
    assertThat(read(text, StandardCharsets.UTF_8, PEOPLE, "--raw-values"))
        .containsExactly("1, Ann");
  }

  @Test
  void quoteThatIsNeverClosedIsTold() {
    assertThatThrownBy(() -> read("\"id,name\n1,Ann\n", StandardCharsets.UTF_8, PEOPLE))
        .hasMessageContaining("f.csv:1:1: the quote that begins here is not closed");
  }

  private List<String> read(
      String text, Charset charset, List<TableColumn> columns, String... options)
      throws IOException, ImportException {
    Path file = directory.resolve("f.csv");
    Files.write(file, text.getBytes(charset));
    CsvOptions csv = CsvArguments.parse(options);
    CsvTable table = CsvTable.examine(file, StandardCharsets.UTF_8, csv, "people", columns);
    List<String> names = columns.stream().map(TableColumn::name).toList();
    List<String> rows = new ArrayList<>();
    table.read((place, values, chars) -> {
      List<String> row = new ArrayList<>();
      for (String name : names) {
        int index = table.columns().indexOf(name);
        if (index >= 0) {
          row.add(String.valueOf(values.get(index)));
        }
      }
      rows.add(String.join(",", row));
    });
    return rows;
  }
}
