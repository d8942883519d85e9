package dev.lockstep.importer.csv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.importer.api.CsvOptions;
import dev.lockstep.importer.api.ImportException;
import dev.lockstep.importer.api.SourcePosition;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.From;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.Size;

/** Whatever a column holds and however it is written: its values are read rightly or refused. */
final class ColumnFormatPropertyTest {
  private static final List<String> LANGUAGES =
      List.of("en-US", "de-DE", "fr-FR", "de-CH", "en-IN", "sv-SE", "pt-BR", "ja-JP", "ru-RU");

  @Property(tries = 1_000)
  void numbersOfSpreadsheetsAreNeverMisread(
      @ForAll @Size(min = 1, max = 6) List<@From("amounts") BigDecimal> amounts,
      @ForAll("languages") Locale locale,
      @ForAll("forms") String form) {
    DecimalFormat format = new DecimalFormat(form, DecimalFormatSymbols.getInstance(locale));
    List<String> texts = amounts.stream().map(format::format).toList();
    // Excel puts semicolons between fields where a comma begins a fraction.
    boolean hasComma = format.getDecimalFormatSymbols().getDecimalSeparator() == ',';

    List<Object> values = read("DECIMAL(10,3)", hasComma ? ';' : ',', texts);

    if (form.contains(".00")) {
      assertThat(values).as("%s", texts).hasSameSizeAs(texts);
    }
    for (int i = 0; i < values.size(); i++) {
      assertThat(new BigDecimal((String) values.get(i)))
          .as("%s", texts)
          .isEqualByComparingTo(amounts.get(i));
    }
  }

  @Property(tries = 1_000)
  void datesAreNeverMisread(
      @ForAll @Size(min = 1, max = 6) List<@From("dates") LocalDate> dates,
      @ForAll("patterns") String pattern) {
    DateTimeFormatter format = DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH);
    List<String> texts = dates.stream().map(format::format).toList();

    List<Object> values = read("DATE", ',', texts);

    for (int i = 0; i < values.size(); i++) {
      assertThat(values.get(i)).as("%s", texts).isEqualTo(dates.get(i).toString());
    }
  }

  /** Nothing is lost but by a refusal: what is read a second time stays as it is. */
  @Property(tries = 1_000)
  void whatWasReadIsReadAgainAsItIs(@ForAll("types") String type, @ForAll("cells") String cell) {
    for (Object value : read(type, ',', List.of(cell))) {
      if (value != null) {
        assertThat(read(type, ',', List.of((String) value))).containsExactly(value);
      }
    }
  }

  /** The values; none if they were refused. */
  private static List<Object> read(String type, char delimiter, List<String> texts) {
    ColumnFormat meaning = new ColumnFormat(new TableColumn("c", type, false), CsvOptions.DEFAULTS);
    List<Object> values = new ArrayList<>();
    try {
      for (String text : texts) {
        meaning.see(field(text));
      }
      meaning.decide(Set.of(), delimiter);
    } catch (ImportException e) {
      return List.of();
    }
    try {
      for (String text : texts) {
        values.add(meaning.value(field(text)));
      }
    } catch (ImportException e) {
      throw new AssertionError("refused after it was accepted: " + texts, e);
    }
    return values;
  }

  private static CsvField field(String text) {
    return new CsvField(text, false, new SourcePosition(Path.of("f.csv"), 1, 1));
  }

  @Provide
  Arbitrary<BigDecimal> amounts() {
    return Arbitraries.bigDecimals()
        .between(new BigDecimal("-9999999"), new BigDecimal("9999999"))
        .ofScale(2);
  }

  @Provide
  Arbitrary<Locale> languages() {
    return Arbitraries.of(LANGUAGES).map(Locale::forLanguageTag);
  }

  @Provide
  Arbitrary<String> forms() {
    return Arbitraries.of("0.00", "#,##0.00", "#,##0.##", "$ #,##0.00", "#,##0.00;(#,##0.00)");
  }

  @Provide
  Arbitrary<LocalDate> dates() {
    return Arbitraries.longs()
        .between(LocalDate.of(1800, 1, 1).toEpochDay(), LocalDate.of(2199, 12, 31).toEpochDay())
        .map(LocalDate::ofEpochDay);
  }

  @Provide
  Arbitrary<String> patterns() {
    return Arbitraries.of(
        "yyyy-MM-dd",
        "yyyy/M/d",
        "dd.MM.yyyy",
        "d/M/yyyy",
        "MM/dd/yyyy",
        "dd-MM-yyyy",
        "d MMM yyyy",
        "MMMM d, yyyy",
        "yyyyMMdd",
        "dd.MM.yy",
        "d.M.yyyy '00:00:00'");
  }

  @Provide
  Arbitrary<String> types() {
    return Arbitraries.of("INTEGER", "REAL", "BOOLEAN", "DATE", "TIMESTAMP", "TIME", "TEXT");
  }

  @Provide
  Arbitrary<String> cells() {
    return Arbitraries.strings().withChars("0123456789.,:/-+ $€eETaprn'()%\u00A0").ofMaxLength(12);
  }
}
