package dev.lockstep.importer.csv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.importer.api.CsvOptions;
import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.SourcePosition;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the import interprets the values of a column, and which values it refuses. */
final class ColumnFormatTest {
  /** Values of a column are separated by spaces, with _ for a space in them. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "DECIMAL(10,2) | 12.50 7 -0.5 .5 1e3 | 12.50 7 -0.5 .5 1e3",
        "DECIMAL(10,2) | 1.234,56 99,90 | 1234.56 99.90",
        "DECIMAL(10,2) | 1,234.56 99.90 1,234 | 1234.56 99.90 1234",
        "DECIMAL(10,2) | 1.234 0,5 | 1234 0.5",
        "DECIMAL(10,2) | 0,125 | 0.125",
        "NUMERIC(38,3) LOCKSTEP_BLOB_WIDE | 1,234,567,890,123,456.125 | 1234567890123456.125",
        "DECIMAL(10,2) | 1_234,5 1'000,5 | 1234.5 1000.5",
        "DECIMAL(10,2) | 12,34,567.5 | 1234567.5",
        "DECIMAL(10,2) | $12.50 -$3 $-4 ($1,000.75) | 12.50 -3 -4 -1000.75",
        "DECIMAL(10,2) | 5,00_€ €_-6 −7_€ | 5.00 -6 -7",
        "DECIMAL(10,2) | 12,5_kr. 1.000_EUR | ?",
        "DECIMAL(10,2) | CHF_1'234.50 CHF_2.5 | 1234.50 2.5",
        "DECIMAL(10,2) | １２．５ | 12.5",
        "DECIMAL(10,2) | n/a NaN NULL #N/A 1 | <null> <null> <null> <null> 1",
        "DECIMAL(10,2) | Fr_12.- Fr_1'000.-- Fr_3- | 12. 1000. -3",
        "DECIMAL(10,2) | kr.12 kr.5,50 | 12 5.50",
        "DECIMAL(10,2) | 1.234_€ | ?",
        "DATE | 31122025 | ?",
        "DATE | 251231 | ?",
        "TIMESTAMP | 20251231103000 | ?",
        "REAL | inf -Infinity 1e999 | 1e999 -1e999 1e999",
        "REAL | 1.234 5.678 | 1.234 5.678",
        "REAL | 1,234 | ?",
        "REAL | 1,5 2.5 | ?",
        "REAL | 12.12.2025 | ?",
        "REAL | 12% | ?",
        "REAL | 5² | ?",
        "REAL | 0x10 | ?",
        "REAL | - | ?",
        "REAL | about_12 | ?",
        "REAL | #DIV/0! | ?",
        "REAL | $5 €6 | ?",
        "INTEGER | 1,234 | 1234",
        "INTEGER | 1.234 | ?",
        "INTEGER | 1.0 1.5 | 1.0 1.5",
        "BIGINT | 9223372036854775807 | 9223372036854775807",
        "BIGINT | 12345678901234567890 | ?",
        "DECIMAL(30,20) | 0.10000000000000001 0.30000000000000004 | 0.1 0.30000000000000004",
        "DECIMAL(30,20) | 1234567890.12000000000 | 1.23456789012E9",
        "DECIMAL(30,20) | 0.12345678901234567890 | ?",
        "DECIMAL(20,2) | 12345678901234567.00 | 12345678901234567",
        "NUMERIC | 1e99999999999999999999 | ?",
        "DOUBLE | 0.12345678901234567890 | 0.12345678901234568",
        "BOOLEAN | true FALSE t f yes No 1 0 -1 | 1 0 1 0 1 0 1 0 -1",
        "BOOLEAN | ja nein oui non sí WAHR FAUX да | 1 0 1 0 1 1 0 1",
        "BOOLEAN | maybe | ?",
        "BOOLEAN | 2 | ?",
        "DATE | 2001-02-03 2001-2-3 2001/02/03 | 2001-02-03 2001-02-03 2001-02-03",
        "DATE | 31.12.2025 1._2._2026 | 2025-12-31 2026-02-01",
        "DATE | 03/02/2001 31/12/1999 | 2001-02-03 1999-12-31",
        "DATE | 2/3/2001 12/31/1999 | 2001-02-03 1999-12-31",
        "DATE | 03/02/2001 | ?",
        "DATE | 02/02/2001 | 2001-02-02",
        "DATE | 31/12/1999 12/31/1999 | ?",
        "DATE | 3_Feb_2001 February_3,_2001 3-Feb-2001 | 2001-02-03 2001-02-03 2001-02-03",
        "DATE | 3._März_2001 3_août_2001 3_de_enero_de_2001 | 2001-03-03 2001-08-03 2001-01-03",
        "DATE | 2001年2月3日 | 2001-02-03",
        "DATE | 2001-02-30 | ?",
        "DATE | 31.12.25 | ?",
        "DATE | 36925 | ?",
        "DATE | 20010203 | ?",
        "DATE | 981158400000 2451943.5 | 981158400000 2451943.5",
        "DATE | 31.12.2025_00:00:00 | 2025-12-31",
        "TIMESTAMP | 2001-02-03T04:05:06.789Z | 2001-02-03T04:05:06.789Z",
        "TIMESTAMP | 2001-02-03_04:05 2001-02-03 | 2001-02-03_04:05 2001-02-03",
        "TIMESTAMP | 31.12.2025_14:30 | 2025-12-31_14:30:00",
        "DATETIME | 12/31/2025_2:30_PM | 2025-12-31_14:30:00",
        "DATETIME | 2001-02-03_25:00 | ?",
        "TIME | 04:05 04:05:06.5 4:05 12:05_am | 04:05 04:05:06.5 04:05:00 00:05:00",
        "TIME | 25:00 | ?",
        "BLOB | 00ff | 00ff",
        "BLOB | \\x00FF X'00ff' 0x00ff | 00ff 00ff 00ff",
        "BLOB | 00f | ?",
        "BLOB | hello | ?",
        "TEXT | 1,5 n/a _a_ 31.12.2025 | 1,5 n/a _a_ 31.12.2025",
        "UUID | 1e5 | 1e5",
      })
  void valuesAreReadWhereTheyAreCertain(String type, String values, String expected)
      throws ImportException {
    List<String> texts = Arrays.stream(values.split(" ")).map(t -> t.replace('_', ' ')).toList();

    if (expected.equals("?")) {
      assertThatThrownBy(() -> read(type, ',', texts))
          .isInstanceOf(ImportException.class)
          .hasMessageStartingWith("f.csv:")
          .hasMessageContaining("for column c (" + type + ")");
    } else {
      assertThat(String.join(" ", read(type, ',', texts))).isEqualTo(expected.replace('_', ' '));
    }
  }

  @Test
  void refusalsNameTheOptionThatHelpsAndItDoes() throws ImportException {
    assertThatThrownBy(() -> read("REAL", ';', List.of("1.234")))
        .hasMessage(
            "f.csv:2:1: '1.234' for column c (REAL) may be 1.234 (--decimal .) or 1234"
                + " (--decimal ,)");
    assertThatThrownBy(() -> read("REAL", '\t', List.of("1.234")))
        .hasMessageContaining("--decimal");
    assertThat(read("REAL", ';', List.of("1.234"), "--decimal", ".")).containsExactly("1.234");
    assertThat(read("REAL", ';', List.of("1.234"), "--decimal", ",")).containsExactly("1234");

    assertThatThrownBy(() -> read("DATE", ',', List.of("03/02/2001")))
        .hasMessageContaining("may be 2001-02-03 (--date-format dd/MM/yyyy)")
        .hasMessageContaining("or 2001-03-02 (--date-format MM/dd/yyyy)");
    assertThat(read("DATE", ',', List.of("3/2/2001"), "--date-format", "d/M/yyyy"))
        .containsExactly("2001-02-03");
    assertThat(read("DATE", ',', List.of("03/02/2001 05:06"), "--date-format", "MM/dd/yyyy"))
        .containsExactly("2001-03-02 05:06:00");
    assertThat(read("DATE", ',', List.of("31.12.25", "2001-02-03"), "--date-format", "dd.MM.yy"))
        .containsExactly("2025-12-31", "2001-02-03");

    assertThatThrownBy(() -> read("DATE", ',', List.of("36925")))
        .hasMessageContaining("--date-format serial");
    assertThat(read("DATE", ',', List.of("36925"), "--date-format", "serial"))
        .containsExactly("2001-02-03");
    assertThat(read("TIMESTAMP", ',', List.of("36925.5"), "--date-format", "serial"))
        .containsExactly("2001-02-03 12:00:00");
    assertThat(read("DATE", ',', List.of("20010203"), "--date-format", "yyyyMMdd"))
        .containsExactly("2001-02-03");
    assertThat(read("DATE", ',', List.of("20010203"), "--date-format", "number"))
        .containsExactly("20010203");

    assertThatThrownBy(() -> read("REAL", ',', List.of("#DIV/0!")))
        .hasMessageContaining("--null '#DIV/0!'");
    assertThat(read("REAL", ',', List.of("#DIV/0!"), "--null", "#DIV/0!"))
        .containsExactly("<null>");
  }

  @Test
  void rawValuesAreWhatStandsThere() throws ImportException {
    for (String type : List.of("REAL", "DATE", "BOOLEAN", "INTEGER")) {
      assertThat(read(type, ',', List.of("1.234,5", "n/a", "true", " 1 ", ""), "--raw-values"))
          .containsExactly("1.234,5", "n/a", "true", " 1 ", "");
    }
  }

  @Test
  void anotherColumnShowsHowTheFileWritesNumbersAndDates() throws ImportException {
    ColumnFormat amount = column("REAL");
    amount.see(field("1.234", 2));

    amount.decide(Set.of("", "--decimal ,", "--date-format MM/dd/yyyy"), ',');

    assertThat(amount.value(field("1.234", 2))).isEqualTo("1234");
  }

  private static List<String> read(
      String type, char delimiter, List<String> texts, String... options) throws ImportException {
    ColumnFormat meaning = column(type, options);
    for (int i = 0; i < texts.size(); i++) {
      meaning.see(field(texts.get(i), i + 2));
    }
    meaning.decide(Set.of(), delimiter);
    List<String> values = new ArrayList<>();
    for (String text : texts) {
      Object value = meaning.value(field(text, 1));
      values.add(
          value == null
              ? "<null>"
              : value instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : value.toString());
    }
    return values;
  }

  private static ColumnFormat column(String type, String... options) {
    CsvOptions csv = CsvArguments.parse(options);
    return new ColumnFormat(new TableColumn("c", type, false), csv);
  }

  private static CsvField field(String text, int line) {
    return new CsvField(text, false, new SourcePosition(Path.of("f.csv"), line, 1));
  }
}
